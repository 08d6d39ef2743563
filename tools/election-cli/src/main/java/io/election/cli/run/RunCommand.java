package io.election.cli.run;

import io.election.api.internal.OperatingSystem;
import io.election.api.transport.ClusterId;
import io.election.api.transport.PromiseRequest;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.DurationOption;
import io.election.cli.option.ElectionNameOption;
import io.election.cli.option.NodeAddresses;
import io.election.cli.option.ShareOption;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.ClientInternals;
import io.election.client.ClusterClient;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.client.finder.ExpectedCluster;
import io.election.client.internal.elections.ClientOptions;
import io.election.tasks.internal.work.SuspensionAwareClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code election run}: runs a program while the node beside it leads. */
@Command(
    name = "run",
    description = {
      "Run a program while a node leads, or under a name with --election.",
      "",
      "Wait until the node at the first --url leads, then run CMD. With --election, no node has to"
          + " run on this machine: of all processes that run with the same NAME, one runs CMD.",
      "Set ELECTION_CLUSTER_ID to the nodes' election.cluster-id, and no other cluster serves it.",
      "",
      "Examples:",
      "  election run --election report -- ./report.sh --all",
      "  election run --url http://127.0.0.1:7101 -- ./server",
      "",
      "CMD and its child processes are stopped before the lease ends. They get SIGTERM when less"
          + " than two fifths of the lease remain or the node hands over, and SIGKILL when less"
          + " than one fifth remains.",
      "",
      "CMD finds the fencing token in ELECTION_TERM, and either ELECTION_NAME or ELECTION_NODE_ID"
          + " and ELECTION_LEADER (host:port). It has to stay in the foreground: when it ends, what"
          + " it left behind is stopped. Signals are passed on to it."
    },
    customSynopsis =
        "election run [--url=URL]... [--election=NAME [--ttl=TTL]] [OPTIONS] [--] CMD [ARGUMENT]...",
    footer = {
      "",
      "Exit code: that of CMD, or 128 and the number of the signal that ended it;",
      "before CMD was started 1 error, 2 usage; with --no-wait or --wait also",
      "3 another leads, 4 nobody leads, 5 no node answered."
    })
public final class RunCommand implements Callable<Integer> {

  /** Both outlast a stall of one second; a named election may also need a new cluster leader. */
  private static final Duration DEFAULT_LEASE = Duration.ofSeconds(4);

  private static final Duration DEFAULT_TTL = Duration.ofSeconds(10);

  private static final String CLUSTER_ID = "ELECTION_CLUSTER_ID";

  @Spec private CommandSpec spec;

  @Mixin private NodeAddresses addresses;

  @Mixin private AccessOptions login;

  @Option(
      names = "--election",
      paramLabel = "NAME",
      converter = ElectionNameOption.class,
      description =
          "Run CMD while this process leads the named election; --url names nodes to find the"
              + " cluster by.")
  private @Nullable String election;

  @Option(
      names = "--ttl",
      paramLabel = "TTL",
      converter = DurationOption.class,
      description =
          "With --election: after a crash of this process or machine, another one takes over when"
              + " this time has passed; from 1s, default 10s.")
  private @Nullable Duration ttl;

  @Option(
      names = "--lease",
      paramLabel = "DURATION",
      converter = DurationOption.class,
      description =
          "Without --election: ask the node for a lease of this length. A fail-over takes as long,"
              + " and CMD survives a stall of less than half of it; up to 10s, default 4s.")
  private @Nullable Duration lease;

  @Option(names = "--no-wait", description = "Exit with 3 at once if another leads.")
  private boolean noWait;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      converter = DurationOption.class,
      description = "Exit with 3 if another still leads after this time; by default wait for ever.")
  private @Nullable Duration wait;

  @Option(
      names = "--hold-at-least",
      paramLabel = "DURATION",
      converter = DurationOption.class,
      description =
          "If CMD ends sooner, keep leading until this time has passed since its start, so that a"
              + " machine that comes late does not run it again.")
  private Duration holdAtLeast = Duration.ZERO;

  @Option(
      names = "--ignore-failures",
      description =
          "Without --election: the node does not count failures of CMD. Otherwise it hands over"
              + " after three quick ones in a row, which stops all programs beside it.")
  private boolean ignoresFailures;

  @Option(
      names = "--max-clock-drift",
      paramLabel = "SHARE",
      defaultValue = "0.05",
      converter = ShareOption.class,
      description =
          "The allowed difference between the clock rates here and at the node; use the node's"
              + " election.max-clock-drift (default: ${DEFAULT-VALUE}).")
  private double maxClockDrift;

  @Mixin private HealthOptions health;

  @Parameters(
      arity = "1..*",
      paramLabel = "CMD",
      description = "The program and its arguments; options after CMD are passed to it.")
  private List<String> command;

  @Override
  public Integer call() throws InterruptedException {
    if (maxClockDrift >= 0.5) {
      throw new ParameterException(spec.commandLine(), "--max-clock-drift: less than 0.5 is taken");
    }
    if (ttl != null && election == null) {
      throw new ParameterException(spec.commandLine(), "--ttl belongs to --election NAME");
    }
    if (lease != null && election != null) {
      throw new ParameterException(spec.commandLine(), "with --election, use --ttl, not --lease");
    }
    if (lease != null && lease.compareTo(PromiseRequest.LONGEST) > 0) {
      throw new ParameterException(spec.commandLine(), "--lease: the longest lease is 10s");
    }
    if (ignoresFailures && election != null) {
      throw new ParameterException(
          spec.commandLine(), "with --election, no failures are counted; omit --ignore-failures");
    }
    if (noWait && wait != null) {
      throw new ParameterException(spec.commandLine(), "give --no-wait or --wait, not both");
    }
    if (OperatingSystem.isWindows()) {
      throw new CommandFailure(
          ExitCode.ERROR,
          "run does not work on Windows, because it stops a program with POSIX signals; use it in WSL or a Linux container");
    }
    LaunchMechanism.choose(System.getProperties(), Runtime.getRuntime().maxMemory());
    List<URI> nodes = addresses.toAsk();
    Notices notices = new Notices(spec.commandLine().getErr());
    LinkageExit linkage = new LinkageExit(notices);
    Job job =
        new Job(WorkProgram.of(command), health.checks(), holdAtLeast, ignoresFailures, linkage);
    job.program().requireInstalled();
    ForwardedSignals.prepare();
    Reaper.reapOrphansIfInit();
    LongSupplier clock = new SuspensionAwareClock();
    WaitLimit limit = new WaitLimit(noWait ? Duration.ZERO : wait, clock);
    try (notices) {
      notices.takeOverSystemErr();
      try {
        linkage.install();
        return election == null
            ? besideNode(nodes.get(0), job, limit, clock, notices)
            : underName(election, nodes, job, limit, clock, notices);
      } catch (LinkageError unloadable) {
        return linkage.fail(unloadable);
      } finally {
        linkage.uninstall();
      }
    }
  }

  private int besideNode(URI url, Job job, WaitLimit limit, LongSupplier clock, Notices notices)
      throws InterruptedException {
    Duration wanted = lease == null ? DEFAULT_LEASE : lease;
    NodeAccess access = accessAt(List.of(url));
    return new LedWork(url, access, job, limit, wanted, maxClockDrift, clock, notices).run();
  }

  private int underName(
      String name, List<URI> nodes, Job job, WaitLimit limit, LongSupplier clock, Notices notices)
      throws InterruptedException {
    NodeAccess access = accessAt(nodes);
    Duration wanted = ttl == null ? DEFAULT_TTL : ttl;
    String self = ClientOptions.nameOfProcess();
    AtomicReference<@Nullable CommandFailure> givenUp = new AtomicReference<>();
    ElectionClient.Builder builder =
        ElectionClient.connect(nodes)
            .access(access)
            .name(self)
            .ttl(wanted)
            .onRefusal(
                reason -> givenUp.compareAndSet(null, new CommandFailure(ExitCode.ERROR, reason)))
            .onTrouble(
                trouble -> {
                  // A refusal that ends the wait is told once, as the error.
                  if (givenUp.get() == null || job.program().hasStarted()) {
                    notices.say(trouble);
                  }
                });
    clusterId().ifPresent(builder::clusterId);
    try (ElectionClient client = open(builder)) {
      // Who is stopped while he waits must not be given what nobody then leads.
      Runtime.getRuntime().addShutdownHook(new Thread(client::close));
      NameProbe probe = new NameProbe(name, ClusterClient.of(nodes, access), self);
      return new NamedWork(name, wanted, client, probe, givenUp, job, limit, clock, notices).run();
    }
  }

  private NodeAccess accessAt(List<URI> nodes) {
    return ClientInternals.expecting(
        login.access(nodes), ExpectedCluster.at(nodes, clusterId().orElse(null)));
  }

  /** It is no option, because version 1.1 would refuse that after a rollback. */
  private Optional<String> clusterId() {
    String id = System.getenv().getOrDefault(CLUSTER_ID, "").strip();
    if (!id.isEmpty() && !ClusterId.isValid(id)) {
      throw new ParameterException(spec.commandLine(), CLUSTER_ID + " must be " + ClusterId.FORM);
    }
    return id.isEmpty() ? Optional.empty() : Optional.of(id);
  }

  private ElectionClient open(ElectionClient.Builder builder) {
    try {
      return builder.open();
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(spec.commandLine(), String.valueOf(unusable.getMessage()));
    }
  }
}

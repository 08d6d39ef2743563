package io.election.cli.run;

import io.election.api.transport.PromiseRequest;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.DurationOption;
import io.election.cli.option.ElectionNameOption;
import io.election.cli.option.NodeAddresses;
import io.election.cli.option.ShareOption;
import io.election.client.ElectionClient;
import io.election.engine.loop.SuspensionAwareClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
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
      "Wait until the node at the first --url leads, then run CMD. Before the node's lease ends, CMD"
          + " and all that it started are gone: SIGTERM when less than two fifths of the lease are"
          + " certain, or the node asks for it; SIGKILL when less than one fifth is.",
      "",
      "With --election, no node has to run on this machine: of all that run with the same NAME, one"
          + " runs CMD. It finds NAME in ELECTION_NAME, and in ELECTION_TERM the fencing token.",
      "",
      "CMD finds ELECTION_TERM, ELECTION_NODE_ID and ELECTION_LEADER (host:port) in its"
          + " environment. It has to stay in the foreground: when it ends, what it left behind is"
          + " stopped. SIGTERM, SIGINT and SIGHUP are passed on to it."
    },
    customSynopsis =
        "election run [--url=URL]... [--election=NAME [--ttl=TTL]] [OPTIONS] [--] CMD [ARGUMENT]...",
    footer = {
      "",
      "Exit code: that of CMD, or 128 and the number of the signal that ended it;",
      "before CMD was started 1 error, 2 usage."
    })
public final class RunCommand implements Callable<Integer> {

  /** Both outlast a stall of one second; a named election may also need a new cluster leader. */
  private static final Duration DEFAULT_LEASE = Duration.ofSeconds(4);

  private static final Duration DEFAULT_TTL = Duration.ofSeconds(10);

  @Spec private CommandSpec spec;

  @Mixin private NodeAddresses addresses;

  @Mixin private AccessOptions login;

  @Mixin private HealthOptions health;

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
              + " so long has passed; from 1s, default 10s.")
  private @Nullable Duration ttl;

  @Option(
      names = "--lease",
      paramLabel = "DURATION",
      converter = DurationOption.class,
      description =
          "Without --election: ask the node for a lease of this length. A fail-over takes as long,"
              + " and CMD survives a stall of less than half of it; up to 10s, default 4s.")
  private @Nullable Duration lease;

  @Option(
      names = "--max-clock-drift",
      paramLabel = "SHARE",
      defaultValue = "0.05",
      converter = ShareOption.class,
      description =
          "What to allow for clocks that run at different rates, here and at the node; the node's"
              + " election.max-clock-drift (default: ${DEFAULT-VALUE}).")
  private double maxClockDrift;

  @Parameters(
      arity = "1..*",
      paramLabel = "CMD",
      description = "The program and its arguments; what stands behind it is all its own.")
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
    List<URI> nodes = addresses.toAsk();
    List<BooleanSupplier> healthChecks = health.checks();
    WorkProgram program = WorkProgram.of(command);
    program.requireInstalled();
    try (Notices notices = new Notices(spec.commandLine().getErr())) {
      if (election != null) {
        return underName(election, nodes, program, healthChecks, notices);
      }
      URI url = nodes.get(0);
      return new LedWork(
              url,
              login.access(List.of(url)),
              program,
              healthChecks,
              lease == null ? DEFAULT_LEASE : lease,
              maxClockDrift,
              new SuspensionAwareClock(),
              notices)
          .run();
    }
  }

  private int underName(
      String name,
      List<URI> nodes,
      WorkProgram program,
      List<BooleanSupplier> healthChecks,
      Notices notices)
      throws InterruptedException {
    try (ElectionClient client = open(nodes, notices)) {
      // Who is stopped while he waits must not be given what nobody then leads.
      Runtime.getRuntime().addShutdownHook(new Thread(client::close));
      return new NamedWork(name, client, program, healthChecks, new SuspensionAwareClock(), notices)
          .run();
    }
  }

  private ElectionClient open(List<URI> nodes, Notices notices) {
    try {
      ElectionClient.Builder client =
          ElectionClient.connect(nodes).access(login.access(nodes)).onTrouble(notices::say);
      return client.ttl(ttl == null ? DEFAULT_TTL : ttl).open();
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(spec.commandLine(), String.valueOf(unusable.getMessage()));
    }
  }
}

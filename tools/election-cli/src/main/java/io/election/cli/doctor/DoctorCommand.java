package io.election.cli.doctor;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.election.cli.doctor.Finding.Level;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.option.TimingOptions;
import io.election.cli.output.ExitCode;
import io.election.cli.output.Palette;
import io.election.cli.output.TerminalText;
import io.election.engine.Timings;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code election doctor}: looks a cluster over and says what to change. */
@Command(
    name = "doctor",
    description = {
      "Check a cluster and recommend changes.",
      "Checks that the nodes agree on the members, reach each other and run one version. Measures their clocks, the network and this machine's disk, and compares them with the timings. Also asks members that you did not name. Run it on a node's machine, because round trips are measured from here.",
      "",
      "Nodes do not report their timings. If they are not the defaults, give them here."
    },
    footer = {
      "",
      "With --json: {\"verdict\", \"findings\": [{\"level\", \"topic\", \"text\"}],",
      "  \"measurements\": {…}}; a level is ok, skipped, warn or fail, and the verdict",
      "  is the worst of them; times in milliseconds.",
      "",
      "Exit codes: 0 nothing failed, 1 something did, 2 usage, 5 no node answered."
    })
public final class DoctorCommand implements Callable<Integer> {

  private static final int MOST_SAMPLES = 10_000;
  private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(100);
  private static final Duration DISK_HANGS_AFTER = Duration.ofSeconds(10);

  @Spec private CommandSpec spec;

  @Mixin private NodeAddresses addresses;

  @Mixin private AccessOptions login;

  @Option(
      names = "--samples",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "How often to ask each node, ten times a second, and to write to the disk"
              + " (default: ${DEFAULT-VALUE}).")
  private int samples;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      defaultValue = "data",
      description =
          "Where nodes of this machine keep their data; the disk is tested there, and no file is left behind"
              + " (default: ${DEFAULT-VALUE}).")
  private Path dataDirectory;

  @Mixin private TimingOptions timingOptions;

  @Option(names = "--json", description = "Print one JSON object instead of lines.")
  private boolean asJson;

  @Override
  public Integer call() throws InterruptedException, JsonProcessingException {
    if (samples < 3 || samples > MOST_SAMPLES) {
      throw new ParameterException(
          spec.commandLine(), "--samples: 3 to " + MOST_SAMPLES + " are taken, not " + samples);
    }
    Timings timings = timingOptions.timings();
    List<URI> named = addresses.toAsk();
    Examination examination = Examination.of(named, login.access(named), samples, BETWEEN_SAMPLES);
    List<Finding> findings = new ArrayList<>(MembershipCheck.of(examination));
    List<ExaminedNode> nodes = examination.nodes();
    findings.addAll(LeaderCheck.of(nodes));
    findings.add(ClockCheck.of(nodes, timings.maxClockDrift()));
    nodes.forEach(
        node ->
            findings.add(Finding.ok("round trip", node.name() + ": " + node.roundTrips().text())));
    DiskTrial disk = tryDisk(findings, nodes, timings.timeoutMin());
    long worstRoundTrip =
        nodes.stream().mapToLong(node -> node.roundTrips().worstNanos()).max().orElseThrow();
    findings.addAll(
        new TimingCheck(timings)
            .of(nodes, worstRoundTrip, disk == null ? 0 : disk.writes().worstNanos()));
    return report(new Report(findings, nodes, disk)).number();
  }

  private @Nullable DiskTrial tryDisk(
      List<Finding> findings, List<ExaminedNode> nodes, Duration timeoutMin)
      throws InterruptedException {
    boolean likeH2 = nodes.stream().anyMatch(node -> node.storage().equals("h2"));
    Duration patience = DISK_HANGS_AFTER.plus(timeoutMin);
    try {
      DiskTrial disk = DiskTrial.in(dataDirectory, likeH2, samples, patience);
      findings.add(disk.finding(timeoutMin));
      return disk;
    } catch (TimeoutException hanging) {
      findings.add(
          Finding.fail(
              "disk",
              String.format(
                  Locale.ROOT,
                  "the disk of %s has not answered for %d s; repair it, or move election.data-dir to another disk",
                  dataDirectory,
                  patience.toSeconds())));
      return null;
    } catch (IOException exception) {
      findings.add(DiskTrial.findingOf(exception, dataDirectory));
      return null;
    }
  }

  private ExitCode report(Report report) throws JsonProcessingException {
    PrintWriter out = spec.commandLine().getOut();
    if (asJson) {
      out.println(TerminalText.json(report.json()));
    } else {
      report.lines(Palette.ofStandardOutput()).forEach(out::println);
    }
    out.flush();
    return report.verdict() == Level.FAIL ? ExitCode.ERROR : ExitCode.DONE;
  }
}

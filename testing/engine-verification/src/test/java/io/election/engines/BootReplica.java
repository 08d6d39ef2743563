package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One process of a {@link BootBuild}'s jar, and the runs of its job as it has printed them. */
final class BootReplica extends LoggedProcess {

  private static final Pattern STEP = Pattern.compile("JOB (\\w+) (\\d+) (\\d+)\n");

  /**
   * One run of the job, in milliseconds of this machine's wall clock.
   *
   * @param until when it ended, or when its process was killed or frozen; else the largest value
   * @param outcome {@code written}, {@code refused} by the fence, or empty while it has not ended
   */
  record Run(long began, long until, long token, String outcome) {}

  private final List<Long> halts = new ArrayList<>();

  /** Starts it with keys like {@code a=b}, and returns at once. */
  BootReplica(Path jar, Path directory, List<String> keys) throws IOException {
    this(LocalHost.java("-Xmx160m"), jar, directory, keys);
  }

  /** The same with this command for the JVM. */
  BootReplica(List<String> java, Path jar, Path directory, List<String> keys) throws IOException {
    super(command(java, jar, keys), Files.createTempFile(directory, "replica-", ".txt"));
  }

  private static List<String> command(List<String> java, Path jar, List<String> keys) {
    List<String> command = new ArrayList<>(java);
    keys.forEach(key -> command.add("-D" + key));
    command.addAll(List.of("-jar", jar.toString()));
    return command;
  }

  /** Fails with the output if the process has ended. */
  boolean isReady() {
    assertAlive();
    return output().contains("READY\n");
  }

  void awaitReady() {
    await(this::isReady);
  }

  /** Waits until a run begins that has not begun yet, and returns its token. */
  long awaitNextRun() {
    int before = runs().size();
    await(() -> runs().size() > before);
    return runs().get(before).token();
  }

  List<Run> runs() {
    List<MatchResult> steps = STEP.matcher(output()).results().toList();
    List<Run> runs = new ArrayList<>();
    for (int index = 0; index < steps.size(); index += 2) {
      long began = Long.parseLong(steps.get(index).group(2));
      MatchResult end = index + 1 < steps.size() ? steps.get(index + 1) : null;
      long until =
          halts.stream()
              .filter(halt -> halt >= began)
              .reduce(end == null ? Long.MAX_VALUE : Long.parseLong(end.group(2)), Math::min);
      runs.add(
          new Run(
              began,
              until,
              Long.parseLong(steps.get(index).group(3)),
              end == null ? "" : end.group(1)));
    }
    return runs;
  }

  Run lastRun() {
    List<Run> runs = runs();
    return runs.get(runs.size() - 1);
  }

  /** Asserts that each run began after the one before had stopped, and that no token fell. */
  static void assertNoOverlap(List<BootReplica> replicas) {
    List<Run> runs =
        replicas.stream()
            .flatMap(replica -> replica.runs().stream())
            .sorted(Comparator.comparingLong(Run::began))
            .toList();
    assertThat(runs).isNotEmpty().extracting(Run::token).isSorted();
    for (int index = 1; index < runs.size(); index++) {
      assertThat(runs.get(index).began())
          .as("the beginning of run %d among %s", index, runs)
          .isGreaterThanOrEqualTo(runs.get(index - 1).until());
    }
  }

  void freeze() throws IOException, InterruptedException {
    signal("STOP");
    halts.add(System.currentTimeMillis());
  }

  void thaw() throws IOException, InterruptedException {
    signal("CONT");
  }

  /** Kills it. */
  @Override
  public void close() {
    super.close();
    halts.add(System.currentTimeMillis());
  }
}

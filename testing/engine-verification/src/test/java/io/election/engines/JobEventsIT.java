package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rules J30 and J31 for Boot jars on PostgreSQL, whose listener is slower than their stop. The
 * replicas' logs stay in {@code target/jobs/events}.
 */
@Tag("long")
@Timeout(900)
class JobEventsIT {

  private static final String TIME = "(\\d{4}-\\S+Z)";

  private final List<JobReplica> all = new ArrayList<>();

  @TempDir private Path directory;
  @AutoClose private JobReplicas replicas;
  private Path jar;

  @Test
  void listenerHearsOfEachTroubleThroughAKillAndARollingUpdate() throws IOException {
    jar = build();
    replicas = new JobReplicas(Path.of("target", "jobs", "events"));
    start();
    start();

    JobReplica killed = hangNextRun();
    await("the earlier runs are heard", () -> heard("JobFailed").containsAll(times("THROWS ")));
    killed.kill();
    await("the killed run is heard", () -> heard("JobAbandoned").containsAll(times("HANGS ")));

    // Two replicas stop during a run that then fails, and one during a run that outlasts the drain.
    for (int update = 0; update < 3; update++) {
      start();
      (update < 2 ? awaitLine("BEGINS ", times("BEGINS ")) : hangNextRun()).stop();
    }
    await("the hanging run is heard", () -> heard("JobAbandoned").containsAll(times("HANGS ")));

    // The start of the next replica takes longer than the job's period.
    replicas.alive().forEach(JobReplica::stop);
    int misses = heard("JobMissed").size();
    JobReplica last = start();
    await("the downtime is heard", () -> heard("JobMissed").size() > misses);
    last.stop();

    List<String> missed = times(" missed its firings? (?:of|from \\S+ to) ");
    assertThat(times("HANGS ")).hasSize(2);
    assertThat(heard("JobFailed")).doesNotHaveDuplicates().containsAll(times("THROWS "));
    assertThat(heard("JobMissed")).isNotEmpty().containsExactlyElementsOf(missed);
    assertThat(Stream.concat(heard("JobFailed").stream(), heard("JobAbandoned").stream()))
        .containsAll(times("BEGINS "));
    System.out.println(
        "heard of "
            + (heard("JobFailed").size() + " failures, ")
            + (heard("JobAbandoned") + " as abandoned, and ")
            + (missed.size() + " misses"));
  }

  private Path build() throws IOException {
    String source =
        Files.readString(JobApplications.SOURCES.resolveSibling("events/FailingReport.java"));
    Map<String, String> added =
        Map.of("election/src/main/java/org/acme/FailingReport.java", source);
    return new JobApplications(directory, OutsideBuild.ROOT, List.of("election"), added)
        .jar("election");
  }

  private JobReplica start() {
    JobReplica replica =
        replicas.start(
            jar, "jobs=0", "election.drain-timeout=10s", "hang=" + directory.resolve("hang"));
    all.add(replica);
    return replica;
  }

  private JobReplica hangNextRun() throws IOException {
    List<String> earlier = times("HANGS ");
    Files.createFile(directory.resolve("hang"));
    return awaitLine("HANGS ", earlier);
  }

  /** Returns the replica that prints such a line with a new time. */
  private JobReplica awaitLine(String prefix, List<String> earlier) {
    await("a replica prints " + prefix, () -> !earlier.containsAll(times(prefix)));
    return all.stream()
        .filter(replica -> !times(replica, prefix).allMatch(earlier::contains))
        .findFirst()
        .orElseThrow();
  }

  private List<String> heard(String kind) {
    return times("HEARD " + kind + " ");
  }

  private List<String> times(String prefix) {
    return all.stream().flatMap(replica -> times(replica, prefix)).toList();
  }

  private static Stream<String> times(JobReplica replica, String prefix) {
    return Pattern.compile(prefix + TIME)
        .matcher(replica.output())
        .results()
        .map(line -> line.group(1));
  }

  private static void await(String what, BooleanSupplier condition) {
    Awaiting.await(what, LoggedProcess.PATIENCE, condition);
  }
}

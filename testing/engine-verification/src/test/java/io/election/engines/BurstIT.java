package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.election.fixtures.Awaiting;
import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.MySql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Thousands of jobs in code are due together. During their burst, a leader of the last release is
 * killed and the next is replaced by this version, whose leaders are then killed and replaced too.
 * Under each leader, an operator pauses jobs that still wait. The logs stay in {@code target/jobs}.
 */
@Tag("long")
@Timeout(3600)
class BurstIT {

  private static final int JOBS = Integer.getInteger("burst.jobs", 10_000);

  /** The first replica starts within this time, even on a busy machine. */
  private static final Duration LEAD = Duration.parse(System.getProperty("burst.lead", "PT150S"));

  private static final Pattern LINE = Pattern.compile("(BEGAN|ENDED) (\\S+) (\\d+) (\\S+)\n");
  private static final String PREFIX = "reports/";

  /** The size of a replica's scheduler. */
  private static final int THREADS = 8;

  private static Path released;
  private static Path present;

  @TempDir private Path gates;
  @AutoClose private JobReplicas replicas;

  private final List<Replica> started = new ArrayList<>();
  private final Set<String> paused = new HashSet<>();
  private String url;
  private Instant due;

  private record Replica(JobReplica process, Path jar, boolean isKilled, Path gate) {
    List<Run> runs(String word) {
      return LINE.matcher(process.output())
          .results()
          .filter(line -> line.group(1).equals(word))
          .map(
              line ->
                  new Run(
                      PREFIX + line.group(2),
                      Integer.parseInt(line.group(3)),
                      Instant.parse(line.group(4)),
                      this))
          .toList();
    }
  }

  private record Run(String job, int attempt, Instant due, Replica replica) {}

  @BeforeAll
  static void build(@TempDir Path ofRelease, @TempDir Path ofPresent) throws IOException {
    released =
        new JobApplications(ofRelease, LastRelease.checkout(), List.of("burst")).jar("burst");
    present = new JobApplications(ofPresent, List.of("burst")).jar("burst");
  }

  @Test
  void postgreSql() throws IOException {
    replicas = new JobReplicas(Path.of("target", "jobs", "burst-postgresql"));
    url = replicas.database().primary().url("postgres");
    eachFiringIsAccountedForAndNoPausedJobRuns();
  }

  @Test
  void mariaDb() throws IOException {
    Path program = MySql.mariaDbProgram().orElseGet(() -> abort("MariaDB is not installed here"));
    try (MySql server = MySql.startMariaDb(program)) {
      replicas = new JobReplicas(Path.of("target", "jobs", "burst-mariadb"));
      url =
          "jdbc:mariadb://127.0.0.1:"
              + server.port()
              + "/reports?user=root&createDatabaseIfNotExist=true";
      eachFiringIsAccountedForAndNoPausedJobRuns();
    }
  }

  private void eachFiringIsAccountedForAndNoPausedJobRuns() throws IOException {
    due = Instant.now().plus(LEAD).truncatedTo(ChronoUnit.SECONDS);
    start(released, true, JOBS / 6);
    assertThat(due).as("the first replica started in time").isInTheFuture();
    Awaiting.await(
        "the table exists",
        LEAD,
        () ->
            !sql("select 1 from information_schema.tables where table_name = 'election_job'")
                .isEmpty());
    await("all jobs are stored", "1 = 1", JOBS);

    replaceLeaderBy(released, false, JOBS / 6);
    replaceLeaderBy(present, true, JOBS / 6);
    replaceLeaderBy(present, false, JOBS / 6);
    Replica last = replaceLeaderBy(present, false, 2 * JOBS);
    Files.createFile(last.gate());
    await(
        "no firing is open",
        "not paused and (due is null or run_id is not null"
            + " or (outcome = 'ABANDONED' and attempt = 1 and name like '%/retried-%'))",
        0);
    last.process().stop();

    assertThat(last.runs("BEGAN")).as("the burst has outlasted the deployment").isNotEmpty();
    judge();
  }

  private Replica start(Path jar, boolean isKilled, int quota) {
    Path gate = gates.resolve("gate-" + started.size());
    JobReplica process =
        replicas.start(
            jar,
            "spring.datasource.url=" + url,
            "burst.jobs=" + JOBS,
            "burst.due=" + due,
            "burst.gate=" + gate,
            "burst.quota=" + quota);
    Replica replica = new Replica(process, jar, isKilled, gate);
    started.add(replica);
    return replica;
  }

  /** Starts the only follower, and ends the leader while it runs jobs at full speed. */
  private Replica replaceLeaderBy(Path jar, boolean isKilled, int quota) throws IOException {
    Replica leader = started.get(started.size() - 1);
    leader.process().awaitOutput(" leads reports");
    Replica successor = start(jar, isKilled, quota);
    leader.process().awaitOutput("BEGAN");
    pauseJobsThatWait("%" + started.size() + "7");
    Files.createFile(leader.gate());
    leader.process().awaitOutput("HALFWAY");
    if (leader.isKilled()) {
      leader.process().kill();
    } else {
      leader.process().stop();
    }
    return successor;
  }

  /** The leader has read these records already, and has yet to learn of the pause. */
  private void pauseJobsThatWait(String names) {
    String chosen = "name like '" + names + "' and due is null";
    sql("update election_job set paused = true, version = version + 1 where " + chosen);
    paused.addAll(jobs(chosen));
  }

  private void judge() {
    Map<String, List<Run>> begun =
        started.stream()
            .flatMap(replica -> replica.runs("BEGAN").stream())
            .collect(Collectors.groupingBy(Run::job));
    Set<Run> ended =
        started.stream()
            .flatMap(replica -> replica.runs("ENDED").stream())
            .collect(Collectors.toSet());
    Set<String> succeeded = jobs("outcome = 'SUCCEEDED'");
    Set<String> abandoned = jobs("outcome = 'ABANDONED'");
    Set<String> retried = jobs("attempt > 1");
    Set<String> withHistory =
        Set.copyOf(sql("select name from election_job_history where events like '%SUCCEEDED%'"));

    assertThat(paused).isNotEmpty().isEqualTo(jobs("paused")).noneMatch(begun::containsKey);
    assertThat(succeeded.size() + abandoned.size() + paused.size()).isEqualTo(JOBS);
    assertThat(jobs("attempt > 2 or (attempt > 1 and name like '%/once-%')")).isEmpty();
    assertThat(succeeded).allMatch(begun::containsKey, "has run");
    begun.forEach(
        (job, runs) -> {
          int attempts = retried.contains(job) ? 2 : 1;
          assertThat(runs).as(job).extracting(Run::attempt).doesNotHaveDuplicates().isSorted();
          assertThat(runs).allMatch(run -> run.due().equals(due) && run.attempt() <= attempts);
          Run latest = runs.get(runs.size() - 1);
          if (succeeded.contains(job)) {
            assertThat(ended.contains(latest) && latest.attempt() == attempts).as(job).isTrue();
            assertThat(latest.replica().isKilled() || withHistory.contains(job))
                .as("a stop has stored the history of %s", job)
                .isTrue();
          }
        });

    for (Replica replica : started) {
      List<Run> lost =
          replica.runs("BEGAN").stream()
              .filter(
                  run ->
                      abandoned.contains(run.job())
                          || (retried.contains(run.job()) && run.attempt() == 1))
              .toList();
      // A stall of the machine can also cost a run its lease.
      assertThat(lost).allMatch(run -> replica.isKilled() || isReportedAsAbandoned(run.job()));
      List<Run> finished = lost.stream().filter(ended::contains).toList();
      if (replica.isKilled() && replica.jar().equals(present)) {
        // A result is queued before the next claim of its thread, so results cannot pile up.
        assertThat(finished).as("finished, but abandoned").hasSizeLessThanOrEqualTo(2 * THREADS);
        assertThat(lost.size() - finished.size()).as("cut short").isLessThanOrEqualTo(THREADS);
      }
      System.out.printf(
          "%s: a replica of %s began %d runs and was %s; %d of them were abandoned, of which %d had finished, and %d of those were repeated%n",
          url.split(":", -1)[1],
          replica.jar().equals(released) ? "the release" : "this version",
          replica.runs("BEGAN").size(),
          replica.isKilled() ? "killed" : "stopped",
          lost.size(),
          finished.size(),
          finished.stream().filter(run -> retried.contains(run.job())).count());
    }
    System.out.printf(
        "%d jobs: %d succeeded, %d were abandoned without a retry, %d were paused%n",
        JOBS, succeeded.size(), abandoned.size(), paused.size());
  }

  private boolean isReportedAsAbandoned(String job) {
    Pattern report = Pattern.compile(Pattern.quote(job + " ") + ".*abandon");
    return started.stream().anyMatch(replica -> report.matcher(replica.process().output()).find());
  }

  private void await(String what, String condition, int count) {
    Awaiting.await(
        what,
        Duration.ofMinutes(3).plusMillis(50L * JOBS),
        () -> {
          // Frequent scans would take the processors from the replicas.
          LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
          return jobs(condition).size() == count;
        });
  }

  private Set<String> jobs(String condition) {
    return Set.copyOf(
        sql(
            "select name from election_job where name like '"
                + PREFIX
                + "%' and ("
                + condition
                + ")"));
  }

  /** Returns the first column of the statement's result. */
  private List<String> sql(String text) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      List<String> values = new ArrayList<>();
      if (statement.execute(text)) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            values.add(rows.getString(1));
          }
        }
      }
      return values;
    } catch (SQLException failure) {
      throw new IllegalStateException(text, failure);
    }
  }
}

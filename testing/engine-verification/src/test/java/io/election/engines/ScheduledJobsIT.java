package io.election.engines;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import io.election.engines.JobJournal.Fate;
import io.election.engines.JobJournal.Run;
import io.election.engines.JobJournal.Verdict;
import io.election.fixtures.Awaiting;
import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Boot jars with a cron job and no setting of ours meet crashes, outages and the last release. The
 * replicas' logs stay in {@code target/jobs}.
 */
@Tag("long")
@Timeout(900)
class ScheduledJobsIT {

  private static final String LEADS = " leads reports";

  /** Long enough for a second replica to repeat a firing, even after a ttl. */
  private static final int WATCHED_SECONDS = 10;

  @TempDir private static Path directory;
  private static Path jar;

  @AutoClose private JobReplicas replicas;

  @BeforeAll
  static void build() throws IOException {
    jar = new JobApplications(directory, List.of("election")).jar("election");
  }

  @BeforeEach
  void startDatabase(TestInfo test) throws IOException {
    replicas =
        new JobReplicas(Path.of("target", "jobs", test.getDisplayName().replaceAll("\\W", "")));
  }

  /** Returns a time before which two replicas can start, even on a busy machine. */
  private static Instant soon() {
    return Instant.now().plusSeconds(150).truncatedTo(ChronoUnit.SECONDS);
  }

  private JobReplica startNightly(Instant due) {
    return replicas.start(
        jar,
        "cron="
            + DateTimeFormatter.ofPattern("s m H * * *", Locale.ROOT)
                .format(due.atZone(ZoneId.systemDefault())));
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    assertThat(time).as("the replicas started in time").isInTheFuture();
    MILLISECONDS.sleep(Duration.between(Instant.now(), time).toMillis());
  }

  private Run awaitOnlyRun(Instant due) throws InterruptedException {
    Awaiting.await(
        "the job has run", () -> replicas.journal().runs().stream().anyMatch(Run::isComplete));
    SECONDS.sleep(WATCHED_SECONDS);
    List<Run> runs = replicas.journal().runs();
    assertThat(runs).extracting(Run::due).containsExactly(due.toEpochMilli());
    return runs.get(0);
  }

  @Test
  void nightlyJobRunsOnceWhenItsLeaderIsKilledJustBefore() throws Exception {
    Instant due = soon();
    JobReplica leader = startNightly(due);
    leader.awaitOutput(LEADS);
    JobReplica follower = startNightly(due);

    sleepUntil(due.minusSeconds(2));
    leader.kill();

    Run run = awaitOnlyRun(due);
    System.out.println("the nightly job began " + (run.began() - run.due()) + " ms late");
    assertThat(follower.output()).contains("catches up on its firing of " + due);
  }

  @Test
  void nightlyJobRunsOnceAfterAllReplicasWereDown() throws Exception {
    Instant due = soon();
    startNightly(due).awaitOutput(LEADS);
    startNightly(due);

    sleepUntil(due.minusSeconds(10));
    replicas.alive().forEach(JobReplica::stop);
    SECONDS.sleep(60);
    assertThat(replicas.journal().runs()).isEmpty();
    JobReplica first = startNightly(due);
    JobReplica second = startNightly(due);
    awaitOnlyRun(due);

    first.stop();
    second.awaitOutput(LEADS);
    awaitOnlyRun(due);
  }

  @ParameterizedTest(name = "old clocks {0} s ahead and new clocks {1} s")
  @CsvSource({"3, 0", "0, 3"})
  void rollingUpdateFromTheReleaseAndBackRepeatsAndLosesNothing(
      int oldAhead, int newAhead, @TempDir Path build) throws Exception {
    assumeTrue(LocalHost.has("faketime"), "faketime is not installed here");
    Path old =
        new JobApplications(build, LastRelease.checkout(), List.of("election")).jar("election");

    for (Path version : List.of(old, jar, old, jar)) {
      for (int replaced = 0; replaced < 2; replaced++) {
        replicas.startAhead(version.equals(old) ? oldAhead : newAhead, version);
        replicas.awaitNextRun();
        if (replicas.alive().size() > 2) {
          replicas.alive().get(0).stop();
          replicas.awaitNextRun();
        }
      }
    }
    SECONDS.sleep(WATCHED_SECONDS);
    replicas.alive().forEach(JobReplica::stop);

    JobJournal journal = replicas.journal();
    assertThat(journal.runs()).extracting(Run::due).doesNotHaveDuplicates().isSorted();
    assertThat(journal.runs())
        .allMatch(Run::isComplete)
        .anyMatch(run -> run.began() < run.due() - 2_000, "began by a clock that is ahead");
    assertThat(journal.overlapped()).isEmpty();
    List<Run> runs = journal.runs();
    assertThat(journal.judge(runs.get(0).due(), runs.get(runs.size() - 1).due()))
        .extracting(Verdict::fate)
        .contains(Fate.RAN)
        .isSubsetOf(Fate.RAN, Fate.MERGED);
  }

  @Test
  void replicaOfTheReleaseKeepsTheSkippedFiringsInAHistory(@TempDir Path build) throws Exception {
    Path old =
        new JobApplications(build, LastRelease.checkout(), List.of("election")).jar("election");
    Supplier<String> history =
        () -> replicas.database().primary().ask("SELECT events FROM election_job_history");
    JobReplica slow = replicas.start(jar, "work.millis=5000");
    slow.awaitOutput("skips its firings");
    slow.stop();
    List<String> written = history.get().lines().toList();
    assertThat(written).anyMatch(event -> event.contains("\"detail\":\"skipped "));

    JobReplica released = replicas.start(old);
    released.awaitOutput("ENDED");
    released.stop();

    assertThat(history.get().lines()).containsAll(written).hasSizeGreaterThan(written.size());
  }

  @ParameterizedTest(name = "{0} database")
  @EnumSource(names = {"REFUSING", "SILENT"})
  void longRunIsNotOverlappedWhenTheFollowerReconnectsFirst(State outage) throws Exception {
    int port = replicas.database().primary().port();
    try (FaultyLink ofRunner = new FaultyLink(port);
        FaultyLink ofFollower = new FaultyLink(port)) {
      JobReplica runner = startWithLongRuns(ofRunner);
      runner.awaitOutput(LEADS);
      JobReplica follower = startWithLongRuns(ofFollower);
      // A young run has the shortest ttl.
      assertThat(replicas.awaitNextRun()).isSameAs(runner);
      SECONDS.sleep(2);

      ofRunner.become(outage);
      ofFollower.become(outage);
      SECONDS.sleep(12);
      ofFollower.become(State.WORKING);
      SECONDS.sleep(10);
      follower.awaitOutput(LEADS);
      ofRunner.become(State.WORKING);
      follower.awaitOutput("BEGAN");

      assertThat(replicas.journal().overlapped()).isEmpty();
      assertThat(runner.runs()).allMatch(Run::isComplete);
      assertThat(follower.output()).doesNotContain("abandons");
    }
  }

  private JobReplica startWithLongRuns(FaultyLink link) {
    return replicas.start(
        jar,
        "work.millis=45000",
        "spring.datasource.url=jdbc:postgresql://127.0.0.1:"
            + link.port()
            + "/postgres?user=election");
  }
}

package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.LedgerReplicas.Stack;
import io.election.fixtures.servers.LoggedProcess;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No fenced transaction of a scheduled run commits after the run was abandoned, and those of a
 * healthy run do. The logs stay in {@code target/fence/scheduled}. {@code -Dfence.checkout} tests
 * another compiled checkout.
 */
@Tag("long")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
class ScheduledFenceIT {

  private static final List<String> LANES = List.of("fenced", "plain");

  /** A transaction that froze after its check can hold the successor up until it thaws. */
  private static final Duration LONGEST_FREEZE = Duration.ofSeconds(20);

  @ParameterizedTest
  @EnumSource
  void frozenRunCommitsNothingAfterItsAbandonment(Stack stack) throws Exception {
    int freezes = Integer.getInteger("freezes", 50);
    Random random = new Random(1);
    Map<String, Integer> stale = new TreeMap<>();
    try (LedgerReplicas replicas = new LedgerReplicas(stack)) {
      replicas.start("freeze", "2s");
      int tries = 0;
      for (int done = 0; done < freezes; tries++) {
        assertThat(tries - done).as("freezes without an abandonment").isLessThan(5 + freezes / 2);
        String runner = begin(replicas, LANES);
        Thread.sleep(random.nextInt(300));
        Map<String, Long> before = freeze(replicas, runner, done % 2 == 0);
        finish(replicas, LANES);
        before.forEach(
            (lane, commits) ->
                stale.merge(lane, replicas.commits(lane) > commits ? 1 : 0, Integer::sum));
        done += before.isEmpty() ? 0 : 1;
      }
      System.out.printf(
          "%s: %d of %d freezes led to an abandonment; with later commits: %s%n",
          stack, freezes, tries, stale);
    }
    assertThat(stale.get("plain")).as("abandoned runs that committed without a fence").isPositive();
    assertThat(stale.get("fenced")).as("abandoned runs that committed through the fence").isZero();
  }

  /** Returns the commits at the abandonment; nothing if this freeze caused none. */
  private static Map<String, Long> freeze(
      LedgerReplicas replicas, String runner, boolean successorWrites) {
    Map<String, Long> commits = new TreeMap<>();
    replicas.process(runner).signal("STOP");
    String running = "election_job where run_id is not null and replica = '" + runner + "'";
    if (replicas.count(running) == LANES.size()) {
      long end = System.nanoTime() + LONGEST_FREEZE.toNanos();
      replicas.await(
          "the freeze ends", () -> replicas.count(running) == 0 || System.nanoTime() - end > 0);
      if (replicas.count(running) == 0) {
        for (String lane : LANES) {
          assertThat(replicas.job(lane, "outcome")).isEqualTo("ABANDONED");
          commits.put(lane, replicas.commits(lane));
        }
        if (successorWrites) {
          deposit(replicas, LedgerReplicas.other(runner));
        }
      }
    }
    replicas.process(runner).signal("CONT");
    return commits;
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheRetryCommitsWhenAnOperatorAbandonsAWaitingRun(Stack stack) throws Exception {
    try (LedgerReplicas replicas = new LedgerReplicas(stack);
        Connection gate = replicas.connect();
        Statement lock = gate.createStatement()) {
      replicas.start("abandon", "15s");
      String leader = replicas.leader();
      LoggedProcess runner = replicas.process(leader);
      gate.setAutoCommit(false);
      lock.execute("update gate set passed = 0");
      replicas.command(leader, "run ledger/retried");
      runner.awaitOutput("WAITING attempt-1");

      replicas.command(
          LedgerReplicas.other(leader),
          "abandon ledger/retried " + replicas.job("retried", "run_id"));
      runner.awaitOutput("WAITING attempt-2");
      assertThat(runner.output()).as("the first attempt still waits").doesNotContain("REFUSED");
      gate.commit();

      runner.awaitOutput("ENDED attempt-1");
      runner.awaitOutput("ENDED attempt-2");
      assertThat(replicas.commits("attempt-2")).as("commits of the retry").isOne();
      assertThat(replicas.commits("attempt-1")).as("commits of the abandoned attempt").isZero();
    }
  }

  @ParameterizedTest
  @EnumSource
  void healthyRunCommitsThroughAHandOver(Stack stack) throws Exception {
    try (LedgerReplicas replicas = new LedgerReplicas(stack)) {
      replicas.start("hand-over", "10s");
      String runner = begin(replicas, List.of("fenced"));
      String successor = LedgerReplicas.other(runner);

      replicas.command(runner, "transfer " + successor);
      replicas.await("the successor leads", () -> replicas.leader().equals(successor));
      deposit(replicas, successor);
      long before = replicas.commits("fenced");
      finish(replicas, List.of("fenced"));

      assertThat(replicas.process(runner).output()).doesNotContain("REFUSED");
      assertThat(replicas.commits("fenced")).isGreaterThan(before);
      assertThat(replicas.job("fenced", "outcome")).isEqualTo("SUCCEEDED");
    }
  }

  /**
   * Requests a run of each job, waits for their first commits, and returns the fenced one's
   * replica.
   */
  private static String begin(LedgerReplicas replicas, List<String> lanes) {
    Map<String, Long> before =
        lanes.stream().collect(Collectors.toMap(lane -> lane, replicas::commits));
    replicas.command("ada", "begin");
    replicas.command("ben", "begin");
    // The leader serves a request at once if it receives it itself.
    String asked = replicas.leader().equals("ada") ? "ada" : "ben";
    lanes.forEach(lane -> replicas.command(asked, "run ledger/" + lane));
    for (String lane : lanes) {
      replicas.await(lane + " commits", () -> replicas.commits(lane) > before.get(lane));
    }
    return replicas.job("fenced", "replica");
  }

  private static void finish(LedgerReplicas replicas, List<String> lanes) {
    long ended = endedRuns(replicas) + lanes.size();
    replicas.command("ada", "finish");
    replicas.command("ben", "finish");
    replicas.await(
        "the runs end",
        () ->
            endedRuns(replicas) >= ended
                && replicas.count("election_job where run_id is not null") == 0);
  }

  private static long endedRuns(LedgerReplicas replicas) {
    return Stream.of("ada", "ben")
        .flatMap(name -> replicas.process(name).output().lines())
        .filter(line -> line.startsWith("ENDED "))
        .count();
  }

  /** Commits a direct fenced call. A replica skips it until it knows that it leads. */
  private static void deposit(LedgerReplicas replicas, String leader) {
    long before = replicas.commits("deposit");
    replicas.await(
        "the deposit commits",
        () -> {
          replicas.command(leader, "deposit");
          return replicas.commits("deposit") > before;
        });
  }
}

package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.schedule.JobEvent;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs that reach their time limit (rules J29, J32). */
class TimeLimitTest extends JobStage {

  private static final long LIMIT = 10_000;
  private static final JobPlan MINUTELY = JobPlan.cron("job", MINUTE).limitedTo(LIMIT);
  private static final JobPlan RETRYING =
      JobPlan.cron("job", 5 * MINUTE).retrying().limitedTo(LIMIT);

  private static List<JobHistoryEvent> historyOf(JobReplica replica) {
    return replica.timers.getFirst().job.history().seen("");
  }

  /** The replica goes on, and does not lead again. */
  private static void handOver(JobReplica leader) {
    leader.isClosing = true;
    leader.election.handOver();
  }

  @Test
  void runThatIgnoresItsInterruptIsReportedOnceAndTheNextFiringRunsBesideIt() {
    JobReplica only = replica(MINUTELY);
    JobRun hung = nextRun(90_000, run -> run.isFenced = true);
    pass(LIMIT + 2_000);
    int commits = hung.commits;

    assertThat(store.record(ID).run()).isNull();
    assertThat(store.record(ID).result().error()).isEqualTo(StoredTexts.NOT_REPEATED);
    assertLogged("since the run reached its time limit of 10s; the firing is not repeated");

    JobRun next = nextRun(100, run -> run.isFenced = true);
    assertThat(next.began - next.due).isLessThan(500);
    pass(40_000);
    assertThat(hung.commits).isPositive().isEqualTo(commits);
    assertThat(next.commits).isPositive();
    assertThat(job.running).isEmpty();
    assertThat(store.record(ID).result().outcome()).isEqualTo(Outcome.SUCCEEDED);
    assertThat(historyOf(only))
        .extracting(JobHistoryEvent::kind, JobHistoryEvent::detail)
        .containsExactly(
            tuple(Kind.ABANDONED, "the run reached its time limit of 10s"),
            tuple(Kind.SUCCEEDED, ""));
  }

  @Test
  void runIsJudgedByItsEndAndNotByTheNextLook() {
    JobReplica only = replica(MINUTELY);
    nextRun(LIMIT - 1);
    pass(LIMIT + 1_000);
    nextRun(LIMIT + 1);
    pass(LIMIT + 1_000);

    assertThat(historyOf(only))
        .extracting(JobHistoryEvent::kind)
        .containsExactly(Kind.SUCCEEDED, Kind.ABANDONED);
    assertThat(job.reports).filteredOn(JobEvent.TimedOut.class::isInstance).hasSize(1);
    assertThat(job.reports).noneMatch(JobEvent.Stopped.class::isInstance);
  }

  @Test
  void retryWaitsForTheCodeOnTheNextLeaderTooAndTheHandOverDoesNot() {
    JobReplica first = replica(RETRYING);
    JobRun hung = nextRun(2 * MINUTE);
    JobReplica second = replica(RETRYING);
    pass(LIMIT + 1_000);
    handOver(first);
    pass(2_000);
    assertThat(second.election.isLeader()).isTrue();

    JobRun retry = nextRun(100);
    assertThat(retry.replica).isEqualTo(second);
    assertThat(retry.began - hung.began).isBetween(2 * MINUTE, 2 * MINUTE + 2_000);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void nextFiringReplacesTheRetryOnTheNextLeaderAndCoversItsTime() {
    JobReplica first = replica(RETRYING);
    JobRun before = nextRun(100);
    JobRun hung = nextRun(7 * MINUTE);
    JobReplica second = replica(RETRYING);
    pass(LIMIT + 1_000);
    handOver(first);

    JobRun next = nextRun(100);
    assertThat(next.replica).isEqualTo(second);
    assertThat(next.began - hung.due).isLessThan(5 * MINUTE + 2_000);
    assertThat(next.call.previousDue()).contains(Instant.ofEpochMilli(before.due));
    pass(4 * MINUTE);
    assertThat(attempts()).containsExactly(1, 1, 1);
  }

  @Test
  void firingsThatFellIntoTheRunDoNotReplaceItsRetry() {
    replica(JobPlan.cron("job", MINUTE).retrying().limitedTo(150_000));
    nextRun(155_000);
    pass(157_000);

    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void retryFollowsTheDeathOfTheRunnerWithoutASecondReport() {
    JobReplica first = replica(RETRYING);
    nextRun(HOUR);
    replica(RETRYING);
    pass(LIMIT + 1_000);
    first.kill();
    pass(30_000);

    assertThat(attempts()).containsExactly(1, 2);
    assertThat(job.reports).noneMatch(JobEvent.Abandoned.class::isInstance);
  }

  @Test
  void requestedRunReplacesTheRetryAndHasTheLimitToo() {
    replica(RETRYING);
    nextRun(HOUR);
    pass(LIMIT + 1_000);
    runNow();
    JobRun requested = nextRun(HOUR);
    pass(LIMIT + 1_000);

    assertThat(requested.began).isLessThan(6 * MINUTE);
    assertThat(requested.isReportedAtLimit).isTrue();
    assertThat(attempts()).containsExactly(1, 1);
  }

  @Test
  void operatorLetsTheRetryBeginBesideTheCode() {
    replica(RETRYING);
    nextRun(HOUR);
    pass(LIMIT + 1_000);
    abandon();
    pass(5_000);

    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void lockServesTheCallsOfEachReplicaWhileTheRetryWaits() {
    List<JobReplica> both =
        List.of(replica().onDemand().declare(RETRYING), replica().onDemand().declare(RETRYING));
    nextRun(2 * MINUTE);
    pass(LIMIT + 1_000);

    for (JobReplica replica : both) {
      SimulatedCall call = world.calls.call(replica, 100);
      pass(5_000);
      assertThat(call.call.leads()).as("a call on %s", replica).isTrue();
    }
    assertThat(attempts()).containsExactly(1);
    pass(2 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void threeRunsThatHangStopTheJobWithAReportUntilOneEnds() {
    JobReplica only = replica(MINUTELY);
    nextRun(100);
    world.onRun = run -> run.length = 6 * MINUTE + 30_000;
    pass(7 * MINUTE);

    assertThat(job.runs).hasSize(1 + 3);
    assertThat(only.timers.getFirst().job.problem().orElseThrow())
        .contains("3 runs go on beyond their time limit");
    assertThat(world.log).noneMatch(line -> line.contains("abandon it if it hangs"));
    pass(35_000);
    assertThat(job.runs).hasSize(1 + 4);
  }

  @Test
  void anotherReplicaGoesOnWithAnExclusiveJobWhoseRunsPileUp() {
    replica().onDemand().declare(MINUTELY);
    world.onRun = run -> run.length = HOUR;
    pass(4 * MINUTE + 30_000);
    JobReplica other = replica().onDemand().declare(MINUTELY);

    assertThat(job.runs).hasSize(3);
    assertThat(nextRun(100).replica).isEqualTo(other);
  }

  @Test
  void timerWithOneThreadReportsWhoHoldsIt() {
    JobReplica only = replica(MINUTELY);
    only.freeThreads = 1;
    nextRun(3 * MINUTE);
    pass(2 * MINUTE);

    assertThat(only.timers.getFirst().job.problem().orElseThrow())
        .contains("a run goes on beyond its time limit");
  }

  @Test
  void frequentJobGoesOnWithoutItsStuckTimer() {
    JobReplica only = replica(JobPlan.rate("job", 200).limitedTo(LIMIT));
    nextRun(HOUR);
    only.timers.getFirst().isStuck = true;
    pass(LIMIT + 5_000);

    assertThat(job.runs).hasSizeGreaterThan(2);
  }
}

package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.election.api.internal.FenceStore;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.schedule.JobSpec;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The end of runs that lose their lease: their fence, their outcome and their retries. */
class AbandonedRunTest extends JobStage {

  @Test
  void frozenRunCannotCommitAfterItsAbandonment() {
    JobReplica first = replica(HOURLY);
    JobRun frozen = nextRun(2_000, run -> run.isFenced = true);
    replica(HOURLY);
    first.freeze(20_000);

    await(() -> store.record(ID).run() == null);
    first.cutOff(MINUTE, true);
    pass(MINUTE);
    assertThat(job.running).isEmpty();
    assertThat(frozen.commits).isZero();
  }

  @Test
  void lapsedRunCannotCommitAfterAFencedCallOfTheSuccessor() {
    JobReplica first = replica(HOURLY);
    JobRun frozen = nextRun(2_000, run -> run.isFenced = true);
    first.freeze(20_000);
    first.cutOff(MINUTE, true);
    fencedCallOf(replica());
    pass(MINUTE);
    assertThat(job.running).isEmpty();
    assertThat(frozen.commits).isZero();
  }

  private void fencedCallOf(JobReplica successor) {
    await(successor.election::isLeader);
    GuardedCall call = GuardedCalls.begin(successor.election, "deposit");
    assertThatCode(() -> call.raise(world.fences, "shop")).doesNotThrowAnyException();
    call.end();
  }

  @Test
  void healthyRunCommitsThroughAHandOver() {
    JobReplica first = replica(HOURLY);
    JobRun healthy = nextRun(2 * MINUTE, run -> run.isFenced = true);
    first.election.handOver();
    first.isStopping = true;
    fencedCallOf(replica(HOURLY));
    int before = healthy.commits;
    pass(2 * MINUTE);
    assertThat(healthy.commits).isGreaterThan(before);
    assertThat(store.record(ID).result().outcome()).isEqualTo(Outcome.SUCCEEDED);
  }

  @Test
  void onlyTheRetryCommitsAfterAnOperatorsAbandonment() {
    replica(HOURLY.retrying());
    JobRun waiting =
        nextRun(
            30_000,
            run -> {
              run.isFenced = true;
              run.longestStep = 100 * HOUR;
            });
    abandon();
    JobRun retry = nextRun(0, run -> run.isFenced = true);
    pass(MINUTE);
    assertThat(List.of(waiting.commits, retry.commits)).containsExactly(0, 1);
  }

  @Test
  void runThatWasCompleteBeforeItNoticedTheOperatorIsNotRepeated() {
    replica(HOURLY.retrying());
    nextRun(500);
    abandon();
    pass(MINUTE);
    assertThat(attempts()).containsExactly(1);
    assertThat(store.record(ID).result().outcome()).isEqualTo(Outcome.SUCCEEDED);
  }

  @Test
  void runThatStopsForItsLeaseIsRetried() {
    replica(HOURLY.retrying());
    nextRun(
        20_000,
        run -> {
          run.asksMayWork = true;
          run.longestStep = 200;
        });
    store.awayUntil = world.now + 6_000;
    pass(MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
    assertLogged("stopped because it had no lease; the firing is repeated");
  }

  @Test
  void runThatEndsWithItsOwnRefusalIsRetried() {
    replica(HOURLY.retrying());
    nextRun(
        MINUTE,
        run -> {
          run.callsInnerMethod = true;
          run.longestStep = 200;
        });
    store.awayUntil = world.now + 6_000;
    pass(MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void abandonedRunThatBlocksItsLeaderIsNamedAndCanBeFreed() {
    JobPlan plan = JobPlan.cron("job", 10_000);
    JobReplica first = replica(plan);
    nextRun(HOUR);
    JobReplica second = replica(plan);
    first.cutOff(30_000, true);
    pass(45_000);
    second.stop();
    int before = job.runs.size();
    pass(MINUTE);
    assertThat(job.runs).hasSize(before);
    assertLogged("an earlier run has not ended; abandon it");
    abandon();
    pass(MINUTE);
    assertThat(job.runs).hasSizeGreaterThan(before + 5);
  }

  @Test
  void flickeringStoreDoesNotProtectADeadRun() {
    JobReplica first = replica(HOURLY.retrying());
    nextRun(HOUR);
    replica(HOURLY.retrying());
    first.kill();
    pass(1_000);
    for (int round = 0; round < 4; round++) {
      store.awayUntil = world.now + 2_000;
      pass(50_000);
    }
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void crashRepeatsNoOverlappingRunThatHasEnded() {
    JobPlan plan = JobPlan.cron("job", MINUTE).with(JobSpec.ALWAYS, 1, true);
    JobReplica first = replica(plan);
    nextRun(HOUR);
    pass(MINUTE + 500);
    first.kill();
    replica(plan);
    pass(90_000);
    assertThat(dueTimes()).containsExactly(MINUTE, 2 * MINUTE, 3 * MINUTE);
    assertLogged("earlier runs may be unfinished");
  }

  @Test
  void retriesOfALaterVersionRepeatNoOldFiring() {
    replica(HOURLY);
    nextRun(HOUR).replica.kill();
    replica(HOURLY);
    pass(MINUTE);
    deploy(HOURLY.retrying());
    pass(MINUTE);
    assertThat(attempts()).containsExactly(1);
  }

  @Test
  void retryHasNoAgeLimit() {
    replica(HOURLY.retrying());
    nextRun(HOUR).replica.kill();
    pass(50 * MINUTE);
    replica(HOURLY.retrying());
    pass(MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void backupFromDuringARunRepeatsNothing() {
    replica(HOURLY.retrying());
    nextRun(1_000);
    var backup = store.backup();
    deploy(HOURLY.retrying());
    pass(MINUTE);
    store.restore(backup);
    pass(MINUTE);
    assertThat(attempts()).containsExactly(1);
    assertThat(store.record(ID).result().outcome()).isEqualTo(Outcome.SUCCEEDED);
  }

  @Test
  void frequentJobGoesOnWhileItsTimerWaitsForAnAbandonedRun() {
    JobReplica only = replica(JobPlan.rate("job", 500));
    nextRun(HOUR);
    only.timers.get(0).isStuck = true;
    abandon();
    pass(MINUTE);
    assertThat(job.runs).hasSizeBetween(40, 60);
  }

  @Test
  void retryThatWaitsIsOverdue() {
    replica(HOURLY.retrying()).freeThreads = 1;
    nextRun(HOUR);
    abandon();
    pass(20_000);
    assertLogged("is overdue since 1970-01-01T00:00:10Z");
  }

  @Test
  void fenceOfASuccessorThatAbandonedNothingDoesNotStopLaterOverlappingRuns() {
    JobPlan plan = JobPlan.cron("job", 20_000);
    JobReplica only = replica(plan.with(plan.spec().catchUp(), 0, true));
    nextRun(5 * MINUTE);
    JobRun fenced = nextRun(MINUTE, run -> run.isFenced = true);
    only.cutOff(MINUTE, true);
    await(() -> world.shop.holder == null && tryRaise(world.shop.token + 1));
    world.shop.token++;
    await(() -> !job.running.contains(fenced));

    JobRun later = nextRun(1_000, run -> run.isFenced = true);
    pass(5_000);

    assertThat(later.lease).isSameAs(fenced.lease);
    assertThat(later.commits).isPositive();
  }

  private boolean tryRaise(long token) {
    try {
      world.fences.exclude(FenceStore.rowOfJob(ID), token);
      return true;
    } catch (SQLException locked) {
      return false;
    }
  }
}

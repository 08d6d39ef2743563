package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.NotLeaderException.Reason;
import io.election.api.thread.CallScope;
import io.election.simulator.jobs.CallsOfJobs.Call;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Direct calls of a job's method under a lasting leader (rule J23). */
class CallOfJobTest extends JobStage {

  private Call answered(JobReplica replica, long length) {
    Call call = world.callsOfJobs.call(replica, length);
    await(() -> call.answer != null);
    return call;
  }

  private static CompletableFuture<GuardedCall> callInside(
      GuardedCall around, JobReplica replica, int timer) {
    try (CallScope scope = CallScope.enter(around)) {
      GuardedCall call = GuardedCalls.begin(replica.election, "inner");
      return replica
          .timers
          .get(timer)
          .job
          .takeTurn(call, "inner", CallsOfJobs.WAIT, false, Optional::empty);
    }
  }

  @Test
  void callWaitsForAShortRunAndIsRefusedByALongOne() {
    JobReplica leader = replica(HOURLY);
    nextRun(1_500);

    assertThat(answered(leader, 1).refusal()).isEqualTo(Reason.BUSY);
    assertThat(answered(leader, 1).answer.leads()).isTrue();
  }

  @Test
  void newLeaderReadsTheRecordBeforeItLetsACallBegin() {
    JobReplica former = replica(HOURLY);
    nextRun(HOUR);
    pass(2 * MINUTE);
    former.freeze(30_000);
    pass(10_000);
    store.mostLatency = 700;
    JobReplica next = replica(HOURLY);
    await(next.election::isLeader);

    assertThat(next.timers.get(0).job.record()).isEmpty();
    assertThat(answered(next, 1).refusal()).isEqualTo(Reason.BUSY);
  }

  @Test
  void firingStaysOwedBeyondItsWindow() {
    JobReplica leader = replica(HOURLY);
    pass(9_000);
    answered(leader, 20 * MINUTE);

    pass(19 * MINUTE);
    assertThat(dueTimes()).isEmpty();
    assertLogged("a direct call of its method has not ended");
    pass(MINUTE + 1_000);
    assertThat(dueTimes()).containsExactly(10_000L);
  }

  @Test
  void firingWithoutARecordWaitsForTheCall() {
    JobReplica leader = replicaWithoutRecords(HOURLY);
    pass(9_000);
    answered(leader, MINUTE);

    assertThat(nextRun(5_000).began).isGreaterThanOrEqualTo(9_000 + MINUTE);
    assertThat(dueTimes()).containsExactly(10_000L);
    assertThat(answered(leader, 1).refusal()).isEqualTo(Reason.BUSY);
  }

  @Test
  void queueOfCallsDoesNotStarveAFiring() {
    JobReplica leader = replica(HOURLY);
    pass(9_000);
    world.every(100, () -> world.callsOfJobs.call(leader, 110));

    pass(5_000);

    assertThat(dueTimes()).containsExactly(10_000L);
  }

  @Test
  void firingThatLacksAThreadHoldsNoCallUp() {
    JobReplica leader = replica(HOURLY);
    pass(9_000);
    leader.freeThreads = 0;
    answered(leader, 2_000);
    pass(2_001);

    Call next = world.callsOfJobs.call(leader, 1);
    pass(0);

    assertThat(next.answer.leads()).isTrue();
  }

  @Test
  void jobThatMayOverlapLetsEachCallGoOn() {
    JobReplica leader = replica(HOURLY.with(Duration.ofMinutes(10), 0, true));
    nextRun(MINUTE);

    assertThat(answered(leader, 1).answer.leads()).isTrue();
  }

  @Test
  void abandonedRunFreesTheTurn() {
    JobReplica leader = replica(HOURLY);
    nextRun(HOUR);
    abandon();
    pass(10_000);

    assertThat(answered(leader, 1).answer.leads()).isTrue();
  }

  @Test
  void stopRefusesACallThatWaits() {
    JobReplica leader = replica(HOURLY);
    nextRun(500);
    Call call = world.callsOfJobs.call(leader, 1);

    leader.stop();
    pass(200);

    assertThat(call.refusal()).isEqualTo(Reason.FOLLOWER);
  }

  @Test
  void twoJobsThatCallEachOtherDoNotWaitForEver() {
    JobReplica leader = replica(HOURLY, JobPlan.cron("other", HOUR, 10_000));
    world.onRun = run -> run.length = MINUTE;
    pass(11_000);
    GuardedCall one = job.running.get(0).call;
    GuardedCall other = world.ledger("other").running.get(0).call;

    assertThat(callInside(one, leader, 0)).isCompletedWithValueMatching(GuardedCall::leads);
    CompletableFuture<GuardedCall> forth = callInside(one, leader, 1);
    CompletableFuture<GuardedCall> back = callInside(other, leader, 0);
    pass(1_200);

    assertThat(forth).isCompletedWithValueMatching(call -> !call.leads());
    assertThat(back).isCompletedWithValueMatching(call -> !call.leads());
  }

  @Test
  void runCallsAnIdleJobDuringADrainAndIsCalledBack() {
    JobReplica leader = replica(HOURLY, JobPlan.cron("other", HOUR, MINUTE));
    GuardedCall run = nextRun(10_000).call;
    leader.stop();
    pass(1_000);

    GuardedCall forth = callInside(run, leader, 1).getNow(null);

    assertThat(forth.leads()).isTrue();
    assertThat(callInside(forth, leader, 0)).isCompletedWithValueMatching(GuardedCall::leads);
    assertThat(callInside(forth, leader, 1)).isCompletedWithValueMatching(GuardedCall::leads);
  }
}

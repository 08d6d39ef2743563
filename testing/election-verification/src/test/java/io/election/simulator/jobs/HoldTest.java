package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LockBusyException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.OpenLock;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.thread.CallScope;
import io.election.simulator.jobs.CallPlan.Beside;
import io.election.simulator.jobs.CallPlan.Inside;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules O6 to O10, each in one story. */
class HoldTest extends JobStage {
  private static final CallPlan AT_ONCE = CallPlan.plain(10).waiting(Duration.ZERO);

  private JobReplica onDemand(JobPlan... plans) {
    return new JobReplica(world, true, 0, 1_000_000).onDemand().declare(plans);
  }

  private SimulatedCall answered(JobReplica replica, CallPlan plan) {
    SimulatedCall call = world.calls.call(replica, plan);
    await(() -> call.call != null);
    return call;
  }

  private boolean runs(JobReplica replica) {
    return answered(replica, CallPlan.plain(1)).call.leads();
  }

  @Test
  void runHoldsItsNameUntilItsInnerFutureEnds() {
    JobReplica runner = onDemand(HOURLY);
    nextRun(MINUTE, run -> run.endsInInnerCall = true);
    pass(5_000);

    assertThat(runs(runner)).isFalse();
    assertThat(runs(onDemand(HOURLY))).isFalse();
    pass(MINUTE);
    assertThat(store.record(ID).result().outcome()).isEqualTo(Outcome.SUCCEEDED);
    assertThat(runs(runner)).isTrue();
  }

  @Test
  void runWhoseInnerFutureIsRefusedIsNoSuccess() {
    JobReplica runner = onDemand(HOURLY);
    nextRun(
        MINUTE,
        run -> {
          run.endsInInnerCall = true;
          run.callsInnerMethod = true;
          run.longestStep = 100;
        });
    runner.cutOff(6_000, false);
    pass(20_000);

    assertThat(store.record(ID).result().outcome()).isEqualTo(Outcome.ABANDONED);
  }

  @Test
  void continuationFindsTheNameFree() {
    SimulatedCall first = answered(onDemand(), AT_ONCE.with(Beside.CONTINUATION));
    await(() -> first.next != null && first.next.call != null);

    assertThat(first.next.call.leads()).isTrue();
  }

  @Test
  void siblingWaitsForALongCallAndNotForTheCommit() {
    CallPlan plan = CallPlan.plain(MINUTE).with(Inside.TRANSACTION).with(Beside.SIBLING);
    SimulatedCall first = answered(onDemand(), plan);
    await(() -> first.next.call != null);

    assertThat(first.next.call.leads()).isTrue();
    assertThat(first.next.answeredAt).isEqualTo(first.answeredAt + MINUTE);
    assertThat(first.commit).isNotDone();
  }

  @Test
  void releaseStopsAHungCallAndFreesItsReplica() {
    JobReplica replica = onDemand();
    SimulatedCall hung = answered(replica, CallPlan.plain(HOUR));
    replica.election.handOver();
    pass(SimulatedElection.DRAIN_TIMEOUT - 1_000);
    assertThat(hung.call.stops().isStopped()).isFalse();
    pass(2_000);

    assertThat(hung.call.stops().isStopped()).isTrue();
    assertThat(runs(replica)).as("Freed").isTrue();
  }

  @Test
  void callAsksForItsNameAgainAfterAnOutage() {
    JobReplica replica = onDemand();
    SimulatedCall call = answered(replica, CallPlan.plain(HOUR));
    replica.cutOff(2 * JobWorld.TTL, false);
    pass(3 * JobWorld.TTL);

    assertThat(runs(onDemand())).isFalse();
    assertThat(call.call.mayWork()).isFalse();
  }

  @Test
  void holderFromBeforeTheCallDoesNotKeepItFromAskingAgain() {
    JobReplica replica = onDemand();
    answered(onDemand(), CallPlan.plain(500));
    assertThat(answered(replica, AT_ONCE).call.leads()).isFalse();
    pass(1_000);
    assertThat(answered(replica, CallPlan.plain(HOUR)).call.leads()).isTrue();
    replica.cutOff(2 * JobWorld.TTL, false);
    pass(3 * JobWorld.TTL);

    assertThat(world.shop.holder).isEqualTo(replica);
  }

  @Test
  void callStopsAskingWhenAnotherReplicaHasHeldItsName() {
    JobReplica replica = onDemand();
    JobReplica other = onDemand();
    answered(replica, CallPlan.plain(HOUR));
    replica.cutOff(2 * JobWorld.TTL, true);
    assertThat(answered(other, CallPlan.plain(2 * JobWorld.TTL)).call.leads()).isTrue();
    pass(3 * JobWorld.TTL);

    assertThat(world.shop.holder).isNull();
  }

  @Test
  void stoppingReplicaGrantsALockOnlyAfterItHasReadTheRecords() {
    JobReplica runner = onDemand(HOURLY);
    runner.freeThreads = 1;
    nextRun(10 * MINUTE);
    JobReplica stopping = onDemand(HOURLY);
    stopping.servesFor = HOUR;
    stopping.stop();
    pass(2 * MINUTE);
    runner.freeze(30_000);
    pass(6_000);
    assertThat(CallDenial.of(answered(stopping, AT_ONCE).call).orElseThrow().message())
        .endsWith("has a run on another replica");

    pass(10 * MINUTE);
    assertThat(runs(stopping)).isTrue();
  }

  @Test
  void onlyALongWaitOutlastsTheLeaseOfADeadRun() {
    JobReplica runner = onDemand(HOURLY);
    nextRun(HOUR);
    pass(35_000);
    runner.kill();
    JobReplica other = onDemand(HOURLY);

    assertThat(CallDenial.of(answered(other, CallPlan.plain(1)).call).orElseThrow().isBusy())
        .isTrue();
    assertThat(answered(other, CallPlan.plain(1).waiting(Duration.ofMinutes(1))).call.leads())
        .isTrue();
  }

  @Test
  void waitOfZeroRunsOneOfSeveralCallsAndRefusesTheOthersAtOnce() {
    JobReplica one = onDemand();
    CallPlan plan = CallPlan.plain(500).waiting(Duration.ZERO);
    List<SimulatedCall> calls =
        List.of(one, one, one, onDemand()).stream()
            .map(replica -> world.calls.call(replica, plan))
            .toList();
    pass(400);

    assertThat(calls).as("Answered").allMatch(call -> call.call != null);
    assertThat(calls).filteredOn(call -> call.call.leads()).hasSize(1);
  }

  @Test
  void usualWaitIsTwoLeasesWhereverTheHolderIs() {
    JobReplica holder = onDemand();
    answered(holder, CallPlan.plain(HOUR));
    long wait = 2 * Duration.ofNanos(holder.election.campaign.leaseNanos()).toMillis();

    for (JobReplica caller : List.of(holder, onDemand())) {
      SimulatedCall call = answered(caller, CallPlan.plain(1));

      assertThat(CallDenial.of(call.call).orElseThrow().failure())
          .isInstanceOf(LockBusyException.class);
      assertThat(call.answeredAt - call.askedAt).isBetween(wait, wait + 250);
    }
  }

  @Test
  void callThatCanBeSkippedWaitsBriefly() {
    JobReplica holder = onDemand();
    answered(holder, CallPlan.plain(HOUR));

    assertThat(millisUntilBusy(holder)).isBetween(900L, 1_250L);
  }

  @Test
  void callInsideAJobWaitsFiveMinutesEvenIfItAllowsASkip() {
    answered(onDemand(), CallPlan.plain(HOUR));
    JobReplica other = onDemand();
    GuardedCall job = GuardedCalls.ofFiring(onDemand().election, "the job", Instant.EPOCH);

    try (CallScope inside = CallScope.enter(job)) {
      assertThat(millisUntilBusy(other)).isBetween(5 * MINUTE, 5 * MINUTE + 250);
    }
  }

  /** Makes a call that states no wait, and allows a skip. */
  private long millisUntilBusy(JobReplica replica) {
    long askedAt = world.now;
    OpenLock opened =
        new OpenLock() {
          @Override
          public Election election() {
            return replica.election;
          }

          @Override
          public void close() {}
        };
    CompletableFuture<GuardedCall> answer =
        DirectCall.request(opened, "the call", null, true, null).answer();
    await(answer::isDone);
    assertThat(CallDenial.of(answer.join()).orElseThrow().isBusy()).isTrue();
    return world.now - askedAt;
  }

  @Test
  void holderFromBeforeAnOutageDoesNotMakeTheLockBusy() {
    answered(onDemand(), CallPlan.plain(3_000));
    JobReplica other = onDemand();
    SimulatedCall call = world.calls.call(other, 1);
    pass(2_000);
    other.cutOff(HOUR, true);
    await(() -> call.call != null);

    assertThat(CallDenial.of(call.call).orElseThrow().reason()).isEqualTo(Reason.OUTAGE);
  }

  @Test
  void statedWaitOutlastsALivingHolder() {
    JobReplica holder = onDemand();
    answered(holder, CallPlan.plain(30_000));
    CallPlan patient = CallPlan.plain(1).waiting(Duration.ofMinutes(1));
    SimulatedCall here = world.calls.call(holder, patient);

    assertThat(answered(onDemand(), patient).call.leads()).isTrue();
    await(() -> here.call != null);
    assertThat(here.call.leads()).isTrue();
  }

  @Test
  void replicasWithQueuesTakeTurns() {
    assertFair(4, onDemand(), onDemand());
  }

  @Test
  void replicasWithLoopsTakeTurns() {
    assertFair(1, onDemand(), onDemand(), onDemand());
  }

  @Test
  void jobsThatFollowEachOtherLeaveTheNameToCalls() {
    world.onRun = run -> run.length = 3_000;
    onDemand(JobPlan.cron("job", 2_000), JobPlan.cron("second", 2_000));
    pass(10_000);

    assertThat(answered(onDemand(), CallPlan.plain(1).waiting(Duration.ofMinutes(5))).call.leads())
        .isTrue();
  }

  /** Each thread makes its next call when the last one has ended or was refused. */
  private void assertFair(int threads, JobReplica... replicas) {
    List<SimulatedCall> latest = new ArrayList<>();
    List<JobReplica> ran = new ArrayList<>();
    for (int thread = 0; thread < threads * replicas.length; thread++) {
      latest.add(world.calls.call(replicas[thread % replicas.length], 100));
    }
    while (world.now < 2 * MINUTE) {
      pass(1);
      for (int thread = 0; thread < latest.size(); thread++) {
        SimulatedCall call = latest.get(thread);
        if (call.call != null && !world.calls.running.contains(call)) {
          if (call.call.leads()) {
            ran.add(call.replica);
          }
          latest.set(thread, world.calls.call(call.replica, 100));
        }
      }
    }
    for (JobReplica replica : replicas) {
      assertThat(ran).as("Fair").filteredOn(replica::equals).hasSizeGreaterThan(ran.size() / 4);
    }
  }
}

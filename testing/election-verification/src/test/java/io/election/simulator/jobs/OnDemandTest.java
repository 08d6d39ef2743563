package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.NotLeaderException.Reason;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.schedule.JobActions;
import io.election.tasks.schedule.JobEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules O1 to O6. */
class OnDemandTest extends JobStage {
  private static final JobPlan EACH_MINUTE = JobPlan.cron("job", MINUTE);

  private JobReplica onDemand(JobPlan... plans) {
    return new JobReplica(world, true, 0, 1_000_000).onDemand().declare(plans);
  }

  private SimulatedCall answered(JobReplica replica, long length) {
    SimulatedCall call = world.calls.call(replica, length);
    await(() -> call.call != null);
    return call;
  }

  private CallDenial denial(JobReplica replica) {
    return assertThat(CallDenial.of(answered(replica, 1).call)).isPresent().actual().orElseThrow();
  }

  @Test
  void nameIsFreeBetweenRunsSoACrashDelaysNothing() {
    onDemand(EACH_MINUTE);
    onDemand(EACH_MINUTE);
    JobRun first = nextRun(100);
    pass(2_000);
    long token = world.shop.token;
    assertThat(world.shop.holder).isNull();
    pass(56_000);
    assertThat(world.shop.token).isEqualTo(token);

    first.replica.kill();

    assertThat(nextRun(100).began).isBetween(2 * MINUTE, 2 * MINUTE + 500);
    assertThat(world.log).isEmpty();
  }

  @Test
  void callIsRefusedBesideLivingWorkAndWaitsOutADeadHolder() {
    JobReplica holder = onDemand();
    JobReplica other = onDemand();
    answered(holder, HOUR);

    assertThat(denial(holder).message()).endsWith("other work of shop runs on this replica");
    assertThat(denial(other).isBusy()).isTrue();
    assertThat(denial(other).message()).endsWith("another replica holds shop");
    assertThat(denial(other).holder()).extracting(Leader::id).isEqualTo(holder.toString());

    holder.kill();
    assertThat(answered(other, 1).call.leads()).isTrue();
  }

  @Test
  void callWithoutTheServerIsNeverSkipped() {
    JobReplica replica = onDemand();
    replica.cutOff(HOUR, true);

    assertThat(denial(replica))
        .isEqualTo(
            new CallDenial(
                "the call does not run: it has waited 14 s for shop, but the server fails; the log says why",
                null,
                Reason.OUTAGE,
                false));
  }

  @Test
  void callWaitsForARunThatHasLostOnlyItsName() {
    JobReplica runner = onDemand(HOURLY);
    nextRun(10 * MINUTE);
    pass(2 * MINUTE);
    runner.freeze(40_000);
    pass(6_000);
    store.mostLatency = 2_000;

    assertThat(denial(onDemand(HOURLY)).message()).endsWith("has a run on another replica");
  }

  @Test
  void firingWaitsForACallWithoutAThreadAndDoesNotAge() {
    JobReplica replica = onDemand(HOURLY.with(Duration.ZERO, 0, false));
    pass(5_000);
    answered(onDemand(), MINUTE);
    pass(40_000);

    assertThat(replica.freeThreads).isEqualTo(1_000);
    assertLogged("another replica holds its name");
    assertThat(nextRun(1).due).isEqualTo(10_000);
  }

  @Test
  void frozenReplicaReportsAFiringBeyondItsWindow() {
    JobReplica replica = onDemand(HOURLY);
    pass(5_000);
    replica.freeze(11 * MINUTE);
    pass(12 * MINUTE);

    assertThat(job.runs).isEmpty();
    assertThat(job.reports).hasAtLeastOneElementOfType(JobEvent.Missed.class);
    assertThat(world.shop.holder).isNull();
  }

  @Test
  void abandonFreesNameAndLock() {
    JobReplica runner = onDemand(HOURLY);
    nextRun(HOUR);
    abandon();
    pass(3_000);

    assertThat(world.shop.holder).isNull();
    assertThat(answered(runner, 1).call.leads()).isTrue();
  }

  @Test
  void hangingCallWithoutItsLeaseBlocksOnlyItsReplica() {
    JobReplica hanging = onDemand(EACH_MINUTE);
    JobReplica other = onDemand(EACH_MINUTE);
    pass(5_000);
    answered(hanging, HOUR);
    hanging.freeze(10_000);
    pass(5 * MINUTE);

    assertThat(job.runs).hasSize(5).allMatch(run -> run.replica.equals(other));
  }

  @Test
  void replicaWithoutAThreadLeavesItsFiringsToAnother() {
    onDemand(EACH_MINUTE).freeThreads = 0;
    onDemand(EACH_MINUTE);
    pass(10 * MINUTE + 5_000);

    assertThat(job.runs).hasSize(10);
  }

  @Test
  void twoVersionsRunTheirOwnFiringsAndOtherwiseRest() {
    JobReplica old = onDemand(EACH_MINUTE);
    pass(2_000);
    onDemand(JobPlan.cron("job", 2 * MINUTE, 30_000));
    pass(3 * MINUTE + 10_000);
    old.kill();
    pass(2 * MINUTE);

    assertThat(dueTimes())
        .containsExactly(30_000L, 60_000L, 120_000L, 150_000L, 180_000L, 270_000L);
    assertThat(world.shop.token).isLessThan(12);
    assertThat(world.log).noneMatch(line -> line.contains("overdue"));
  }

  @Test
  void pauseIsNotedAndLeavesTheNameFree() {
    onDemand(EACH_MINUTE);
    pass(5_000);
    store.edit(ID, JobActions::pause);
    pass(2 * MINUTE);
    assertThat(world.shop.holder).isNull();

    store.edit(ID, record -> JobActions.resume(record, null, Instant.ofEpochMilli(world.now)));
    assertThat(nextRun(1).due).isEqualTo(3 * MINUTE);
  }

  @Test
  void manyJobsOfOneNameRunInTurnUnderOneGrant() {
    JobPlan[] tenants =
        IntStream.range(0, 50)
            .mapToObj(each -> JobPlan.cron("tenant-" + each, HOUR, MINUTE))
            .toArray(JobPlan[]::new);
    onDemand(tenants);
    pass(50_000);
    long token = world.shop.token;
    pass(30_000);

    assertThat(tenants).allMatch(tenant -> world.ledger(tenant.ledger()).runs.size() == 1);
    assertThat(world.shop.token).isEqualTo(token + 1);
  }

  @Test
  void frequentJobDoesNotRunUnderALockAndSaysSo() {
    onDemand(JobPlan.rate("job", 200));
    pass(5_000);

    assertThat(world.shop.token).isZero();
    assertLogged("cannot run under the lock shop: it fires more than once a second");
  }
}

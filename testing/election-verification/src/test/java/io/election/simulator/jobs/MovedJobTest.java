package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.JobActions;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deployment moves a job from the default election to a named one (rule J21). */
class MovedJobTest extends JobStage {

  private static final String MOVED = "billing/job";
  private static final String KEY = "election.schedule.share-former-records=false";
  private static final JobPlan OFTEN = JobPlan.cron("job", 5_000);

  private JobReplica moved(JobPlan plan) {
    return new JobReplica(world, world.billing, true, 0, 1_000_000).declare(plan);
  }

  private void editThrough(JobReplica replica, UnaryOperator<JobRecord> action)
      throws LeaseException {
    JobStore shown = replica.driver.store();
    JobStore.Found found = (JobStore.Found) shown.read(List.of(MOVED)).get(MOVED);
    store.isOperated = true;
    assertThat(shown.write(action.apply(found.record()), found.version())).isPresent();
    store.isOperated = false;
  }

  @Test
  void twoLeadersRunEachFiringOnceThroughARolloutAndARollback() {
    JobReplica old = replica(OFTEN);
    pass(11_000);
    JobReplica fresh = moved(OFTEN);
    pass(MINUTE);
    old.stop();
    pass(MINUTE);
    replica(OFTEN);
    pass(MINUTE);
    fresh.stop();
    pass(MINUTE);
    assertThat(dueTimes()).hasSize(50).doesNotHaveDuplicates();
    assertThat(world.log).singleElement().asString().contains("its former record shop/job", KEY);
  }

  @Test
  void dailyJobDoesNotRunAgainAndItsFormerRecordCanBeDeleted() {
    JobPlan plan = JobPlan.rate("job", HOUR);
    JobReplica old = replica(plan);
    pass(MINUTE);
    old.stop();
    moved(plan);
    pass(MINUTE);
    store.delete(ID);
    pass(HOUR);
    assertThat(dueTimes()).containsExactly(0L, HOUR);
    assertThat(store.record(ID)).isNull();
  }

  @Test
  void rollbackAfterTheFormerRecordWasForgottenRepeatsNoFiring() {
    JobReplica old = replica(OFTEN);
    pass(11_000);
    old.stop();
    moved(OFTEN);
    pass(11_000);
    store.edit(ID, record -> JobActions.forget(record, null));
    pass(20_000);
    replica(OFTEN);
    pass(MINUTE);
    assertThat(dueTimes()).hasSize(20).doesNotHaveDuplicates();
  }

  @Test
  void rollbackAfterTheFormerRecordWasForgottenKeepsALaterPause() throws LeaseException {
    JobReplica old = replica(HOURLY);
    pass(MINUTE);
    old.stop();
    JobReplica fresh = moved(HOURLY);
    pass(MINUTE);
    store.edit(ID, record -> JobActions.forget(record, null));
    pass(MINUTE);
    editThrough(fresh, JobActions::pause);
    deploy(HOURLY);
    pass(HOUR);
    assertThat(job.runs).hasSize(1);
  }

  @Test
  void pauseMovesWithTheJobAndOneResumeEndsIt() throws LeaseException {
    replica(OFTEN);
    pass(11_000);
    store.edit(ID, JobActions::pause);
    JobReplica fresh = moved(OFTEN);
    pass(MINUTE);
    assertThat(job.runs).hasSize(2);
    assertThat(store.record(MOVED).paused()).isTrue();
    editThrough(fresh, record -> JobActions.resume(record, null, Instant.EPOCH));
    pass(MINUTE);
    assertThat(job.runs).hasSizeGreaterThan(10);
  }

  /** SQL and a replica of 0.4.0 change one record alone. */
  @ParameterizedTest
  @ValueSource(strings = {ID, MOVED})
  void resumeOfEitherRecordEndsThePauseInBoth(String id) throws LeaseException {
    replica(OFTEN);
    pass(11_000);
    moved(OFTEN);
    JobReplica fresh = moved(OFTEN);
    pass(1_000);
    editThrough(fresh, JobActions::pause);
    pass(MINUTE);
    assertThat(job.runs).hasSize(2);

    store.edit(id, record -> record.withFlags(false, false));
    pass(MINUTE);

    assertThat(store.record(ID).paused()).isFalse();
    assertThat(store.record(MOVED).paused()).isFalse();
    assertThat(dueTimes()).hasSizeGreaterThan(10).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(strings = {ID, MOVED})
  void frozenReplicaDoesNotTakeALaterPauseOfOneRecordForAResume(String id) throws LeaseException {
    JobReplica old = replica(OFTEN);
    pass(11_000);
    old.stop();
    JobReplica fresh = moved(OFTEN);
    pass(1_000);
    editThrough(fresh, JobActions::pause);
    pass(MINUTE);

    fresh.freeze(20_000);
    List.of(ID, MOVED).forEach(each -> store.edit(each, record -> record.withFlags(false, false)));
    store.edit(id, JobActions::pause);
    pass(2 * MINUTE);

    assertThat(job.runs).hasSize(2);
  }

  @Test
  void pauseOfTheFormerRecordDuringARunStays() {
    replica(OFTEN);
    pass(1_000);
    moved(OFTEN);
    world.onRun = run -> run.length = 30_000;
    pass(10_000);

    store.edit(ID, JobActions::pause);
    pass(2 * MINUTE);

    assertThat(job.runs).hasSize(1);
    assertThat(store.record(MOVED).paused()).isTrue();
  }

  @Test
  void requestForARunIsServedOnce() throws LeaseException {
    replica(HOURLY);
    pass(MINUTE);
    JobReplica fresh = moved(HOURLY);
    pass(MINUTE);
    editThrough(fresh, record -> JobActions.run(record, record, null));
    fresh.freeze(20_000);
    pass(MINUTE);
    assertThat(job.runs).hasSize(2);
  }

  @Test
  void runOfEitherVersionHoldsTheJobAgainstTheOther() {
    replica(OFTEN);
    world.onRun = run -> run.length = 12_000;
    pass(6_000);
    moved(OFTEN);
    pass(10 * MINUTE);
    assertThat(job.runs).map(run -> run.replica.enters).contains(world.shop, world.billing);
  }

  @Test
  void formerRecordThatTheJobHasLongLeftIsIgnored() {
    JobReplica first = moved(OFTEN);
    pass(21_000);
    first.stop();
    store.insert(JobRecord.of(ID, OFTEN.spec().schedule().text()).withFlags(true, false));
    moved(OFTEN);
    pass(20_000);
    assertThat(job.runs).hasSize(8);
  }

  @Test
  void recordWithAnotherScheduleIsAnotherJobs() {
    JobReplica old = replica(HOURLY);
    pass(11_000);
    store.edit(ID, JobActions::pause);
    old.stop();
    JobRecord paused = store.record(ID);
    moved(new JobPlan("other", OFTEN.spec(), OFTEN.period()));
    pass(20_000);
    assertThat(world.ledger("other").runs).hasSize(4);
    assertThat(store.record(ID).claim()).isEqualTo(paused.claim());
    assertLogged("takes neither the last run nor a pause from the record shop/job");
  }

  /** Version 0.4.0 shares no record. */
  private JobReplica twoRolesOfAnOlderVersion() {
    world.sharesFormerRecords = false;
    replica(OFTEN);
    JobReplica other = moved(OFTEN.namesake());
    pass(12_000);
    return other;
  }

  @Test
  void namesakesThatHaveEachRunTheLatestFiringStayApart() {
    twoRolesOfAnOlderVersion().stop();
    world.sharesFormerRecords = true;
    moved(OFTEN.namesake());
    pass(40_000);
    assertThat(job.runs).hasSize(10);
    assertThat(world.ledger("namesake").runs).hasSize(10);
    assertThat(world.log).singleElement().asString().contains("is another job than", KEY);
  }

  @Test
  void keyKeepsNamesakesApartAlthoughOneHasFallenBehind() {
    twoRolesOfAnOlderVersion().stop();
    pass(5_000);
    moved(OFTEN.namesake());
    pass(35_000);
    assertThat(job.runs).hasSize(10);
    assertThat(world.ledger("namesake").runs).hasSize(10);
    assertThat(world.log).noneMatch(line -> line.contains(KEY));
  }

  @Test
  void retryOfTheFormerVersionIsNotMadeAgain() {
    JobPlan plan = HOURLY.retryingFailures(1, MINUTE);
    JobReplica first = replica(plan);
    pass(1_000);
    JobReplica fresh = moved(plan);
    nextRun(100, run -> run.fails = true);
    pass(10_000);
    fresh.stop();
    pass(2 * MINUTE);
    first.stop();
    assertThat(store.record(MOVED).claim().attempt()).isOne();
    moved(plan);
    pass(10 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void frozenRunOfTheFormerVersionCannotCommitOnceTheMovedJobHasAbandonedIt() {
    JobReplica old = replica(HOURLY);
    JobRun frozen = nextRun(100, run -> run.isFenced = true);
    pass(1);
    old.freeze(MINUTE);
    moved(HOURLY);
    pass(2 * MINUTE);
    assertLogged("job billing/job abandons its run");
    assertThat(frozen.commits).isZero();

    world.replicas.get(1).stop();
    runNow();
    JobRun afterRollback = nextRun(100, run -> run.isFenced = true);
    pass(1_000);
    assertThat(afterRollback.commits).isPositive();
  }

  @Test
  void formerLeaderThatOutlastsItsAbandonedRunCommitsAgainUnderANewToken() {
    JobReplica old = replica(HOURLY);
    nextRun(100);
    old.refusedUntil = world.now + 30_000;
    JobReplica fresh = moved(HOURLY);
    pass(MINUTE);
    fresh.stop();

    runNow();
    JobRun refused = nextRun(100, run -> run.isFenced = true);
    pass(1_000);
    old.election.handOver();
    runNow();
    JobRun next = nextRun(100, run -> run.isFenced = true);
    pass(1_000);

    assertThat(refused.commits).isZero();
    assertLogged("job shop/job abandons its run");
    assertThat(next.commits).isPositive();
  }
}

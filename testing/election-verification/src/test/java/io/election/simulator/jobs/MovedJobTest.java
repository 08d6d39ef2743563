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
    assertThat(world.log).singleElement().asString().contains("its former record shop/job");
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
}

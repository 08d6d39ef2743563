package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.tasks.schedule.JobActions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Failed runs are repeated after a delay that doubles (rule J20). */
class RetryTest extends JobStage {

  private static final JobPlan RETRYING = HOURLY.retryingFailures(3, MINUTE);
  private static final JobPlan YEARLY =
      JobPlan.cron("job", 365 * 24 * HOUR, 10_000).retryingFailures(3, MINUTE);

  private void failAlways() {
    world.onRun = run -> run.fails = true;
  }

  private JobRun failOnce() {
    JobRun failed = nextRun(100, run -> run.fails = true);
    pass(1_000);
    return failed;
  }

  @Test
  void delayDoublesUntilTheRetriesAreUsed() {
    failAlways();
    replica(RETRYING);
    pass(30 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2, 3, 4);
    assertThat(dueTimes()).containsOnly(10_000L);
    assertThat(job.runs).map(run -> run.began / 10_000).containsExactly(1L, 7L, 19L, 43L);
    assertLogged("repeats its failed firing of 1970-01-01T00:00:10Z after 2m as attempt 3 of 4");
    assertLogged("gives up its failed firing of 1970-01-01T00:00:10Z after 4 attempts");
    assertThat(world.log).noneMatch(line -> line.contains("overdue"));
  }

  @Test
  void retriesAloneRepeatNoFailureAndTheLogNamesTheOption() {
    failAlways();
    replica(HOURLY.retrying());
    pass(30 * MINUTE);
    assertThat(attempts()).containsExactly(1);
    assertLogged("set retryDelay too");
  }

  @Test
  void waitSurvivesADeploymentAndAVersionWithoutTheOptionIgnoresIt() {
    replica(RETRYING);
    failOnce();
    JobRecord waiting = store.record(ID);
    assertThat(waiting.result().outcome()).isEqualTo(JobRecord.Outcome.FAILED);
    assertThat(waiting.nextDue()).isEqualTo(Instant.ofEpochMilli(HOUR + 10_000));
    deploy(HOURLY.retrying());
    pass(20_000);
    assertThat(store.record(ID)).isEqualTo(waiting);
    deploy(RETRYING);
    assertThat(nextRun(100).began).isBetween(70_000L, 72_000L);
    pass(30 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void waitHoldsNoThreadAndNoName() {
    JobReplica only = new JobReplica(world, true, 0, 1_000_000).onDemand().declare(RETRYING);
    only.freeThreads = 1;
    failOnce();
    pass(20_000);
    assertThat(world.shop.holder).isNull();
    assertThat(only.freeThreads).isEqualTo(1);
    assertThat(nextRun(100).began).isBetween(70_000L, 72_000L);
  }

  @Test
  void pauseHoldsTheRetry() {
    replica(RETRYING);
    failOnce();
    store.edit(ID, JobActions::pause);
    pass(20 * MINUTE);
    assertThat(attempts()).containsExactly(1);
    store.edit(ID, record -> JobActions.resume(record, null, Instant.EPOCH));
    pass(10_000);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void nextFiringReplacesTheRetryAndCoversItsTime() {
    replica(JobPlan.cron("job", 15_000).retryingFailures(3, MINUTE));
    nextRun(100);
    failOnce();
    JobRun next = nextRun(100);
    assertThat(next.due).isEqualTo(45_000);
    assertThat(next.call.previousDue()).contains(Instant.ofEpochSecond(15));
    pass(5 * MINUTE);
    assertThat(attempts()).containsOnly(1);
  }

  @Test
  void clockOfTheFailedRunDoesNotPostponeTheRetry() {
    JobPlan plan = JobPlan.rate("job", 10 * HOUR).retryingFailures(1, MINUTE);
    new JobReplica(world, true, HOUR, 1_000_000).declare(plan);
    failOnce();
    deploy(plan);
    pass(2 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void restoreDoesNotRepeatAFiringThatHasSucceededSince() {
    replica(RETRYING);
    failOnce();
    Map<String, JobStore.Found> backup = store.backup();
    pass(2 * MINUTE);
    store.restore(backup);
    pass(10 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void earlierRunThatFailsLastDoesNotRepeatTheLatest() {
    JobPlan plan = JobPlan.cron("job", MINUTE);
    replica(plan.with(plan.spec().catchUp(), 0, true).retryingFailures(3, 1_000));
    nextRun(70_000, run -> run.fails = true);
    pass(110_000);
    assertThat(attempts()).containsExactly(1, 1);
  }

  @Test
  void retryThatNobodyMakesIsOverdue() {
    JobReplica only = replica(RETRYING);
    only.freeThreads = 1;
    failOnce();
    only.occupyThread(5 * MINUTE);
    pass(90_000);
    assertLogged("is overdue since 1970-01-01T00:01:10");
  }

  @Test
  void followerNamesTheOptionThatTheLeaderLacks() {
    replica(RETRYING);
    failOnce();
    deploy(HOURLY.retrying());
    pass(10_000);
    replica(RETRYING);
    pass(90_000);
    assertLogged("its retry has not begun: no replica leads, or the leader lacks retryDelay");
  }

  @Test
  void optionsOfALaterDeploymentRepeatNoEarlierFailure() {
    replica(HOURLY);
    failOnce();
    deploy(RETRYING);
    pass(30 * MINUTE);
    assertThat(attempts()).containsExactly(1);
    assertThat(world.log).isEmpty();
  }

  @Test
  void moreRetriesRepeatNoFiringThatWasGivenUp() {
    failAlways();
    replica(HOURLY.retryingFailures(1, MINUTE));
    pass(5 * MINUTE);
    deploy(RETRYING);
    pass(30 * MINUTE);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void owedRetryNeverExpires() {
    replica(YEARLY);
    failOnce();
    returnAfter(20);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void failureOfAnOlderVersionIsRepeatedWithinAWeek() {
    failUnderAnOlderVersion();
    returnAfter(6);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void failureOfAnOlderVersionIsReportedOnceAfterAWeek() {
    failUnderAnOlderVersion();
    returnAfter(8);
    returnAfter(9);
    assertThat(attempts()).containsExactly(1);
    assertThat(world.log)
        .singleElement()
        .asString()
        .contains("missed its firing of 1970-01-01T00:00:10Z", "request a run");
  }

  @Test
  void failureOfAnOlderVersionThatWasFirstSeenPausedStaysOwed() {
    failUnderAnOlderVersion();
    store.edit(ID, JobActions::pause);
    returnAfter(20).kill();
    store.edit(ID, record -> JobActions.resume(record, null, Instant.EPOCH));
    returnAfter(40);
    assertThat(attempts()).containsExactly(1, 2);
  }

  @Test
  void failureOfAnOlderVersionThatWasFirstSeenInTimeStaysOwed() {
    failUnderAnOlderVersion();
    replica(YEARLY);
    pass(10_000);
    returnAfter(20);
    assertThat(attempts()).containsExactly(1, 2);
  }

  /** Version 0.5.0 stores the error alone. */
  private void failUnderAnOlderVersion() {
    JobReplica old = replica(YEARLY);
    failOnce();
    old.kill();
    world.log.clear();
    JobRecord.Result bare = new JobRecord.Result(JobRecord.Outcome.FAILED, Duration.ZERO, "no");
    store.edit(ID, record -> record.withResult(bare, Instant.EPOCH));
  }

  /** Replaces all replicas by one whose calendar is ahead. */
  private JobReplica returnAfter(int days) {
    List.copyOf(world.replicas).forEach(JobReplica::kill);
    JobReplica next = new JobReplica(world, true, days * 24L * HOUR, 1_000_000).declare(YEARLY);
    pass(2 * MINUTE);
    return next;
  }
}

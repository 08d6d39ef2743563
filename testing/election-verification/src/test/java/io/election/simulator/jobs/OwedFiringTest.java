package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.schedule.JobActions;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The firings that a job owes when threads are busy, runs meet, or deployments change it. */
class OwedFiringTest extends JobStage {

  @Test
  void waitingForAThreadDoesNotMoveAFixedRate() {
    JobReplica only = replica(JobPlan.rate("job", 5_000));
    only.freeThreads = 1;
    world.every(7_000, () -> only.occupyThread(3_000));
    pass(84_000);
    assertThat(dueTimes()).hasSize(17).allMatch(due -> due % 5_000 == 0);
  }

  @Test
  void downtimeAndARequestedRunMoveAFixedRate() {
    JobPlan plan = JobPlan.rate("job", MINUTE);
    JobReplica first = replica(plan);
    pass(1_000);
    first.stop();
    pass(89_000);
    replica(plan);
    pass(20_000);
    runNow();
    pass(70_000);
    assertThat(dueTimes()).map(due -> due / 10_000).containsExactly(0L, 9L, 11L, 17L);
  }

  @Test
  void initialDelayOfAYearSwitchesAJobOff() {
    replica(JobPlan.rate("job", 2_000));
    pass(1_000);
    deploy(
        JobPlan.of(
            "job",
            new JobSchedule.Interval(Duration.ofSeconds(2), false, Duration.ofDays(365)),
            2_000));
    pass(20 * MINUTE);
    assertThat(job.runs).hasSize(1);
    assertThat(world.log).isEmpty();
  }

  @Test
  void requestedRunCoversTheTimeOfAFailedOne() {
    replica(JobPlan.cron("job", 15_000));
    nextRun(100);
    nextRun(100, run -> run.fails = true);
    pass(1_000);
    runNow();
    JobRun requested = nextRun(100);
    assertThat(requested.call.previousDue()).contains(Instant.ofEpochSecond(15));
    assertThat(nextRun(100).call.previousDue()).isEqualTo(requested.call.due());
  }

  @Test
  void shortOutageDoesNotDropAFiringThatWaitsForAThread() {
    JobReplica only = replica(HOURLY);
    only.freeThreads = 1;
    only.occupyThread(640_000);
    pass(620_000);
    only.cutOff(5_500, true);
    pass(MINUTE);
    assertThat(dueTimes()).containsExactly(10_000L);
  }

  @Test
  void firingThatARolloutMovesIntoThePastIsReported() {
    replica(JobPlan.cron("job", HOUR, 3 * MINUTE));
    pass(2 * MINUTE);
    deploy(JobPlan.cron("job", HOUR, MINUTE));
    pass(MINUTE);
    assertLogged("missed its firing of 1970-01-01T00:03:00Z: its new schedule");
  }

  @Test
  void firingThatMovesAfterItsRunIsNoMiss() {
    replica(HOURLY);
    pass(2 * MINUTE);
    deploy(JobPlan.cron("job", HOUR, MINUTE));
    pass(MINUTE);
    assertThat(world.log).singleElement().asString().contains("changes its schedule");
  }

  @Test
  void firingFollowsARequestedRunAndIsReportedInAScheduledOne() {
    replica(JobPlan.cron("job", MINUTE));
    pass(50_000);
    runNow();
    nextRun(20_000);
    assertThat(nextRun(70_000).due).isEqualTo(MINUTE);
    assertThat(nextRun(100).due).isEqualTo(3 * MINUTE);
    assertLogged("skips its firing of 1970-01-01T00:02:00Z");
  }

  @Test
  void secondScheduleOfAMethodWaitsAcrossAHandOver() {
    JobPlan second = JobPlan.cron("second", 2 * HOUR, 10_000).as("job", "2");
    JobReplica first = replica(HOURLY, second);
    JobRun earlier = nextRun(MINUTE);
    JobReplica successor = replica(HOURLY, second);
    pass(2_000);
    first.election.handOver();
    first.isStopping = true;
    JobRun later = nextRun(100);
    assertThat(later.replica).isEqualTo(successor);
    assertThat(later.began).isBetween(earlier.began + MINUTE, earlier.began + MINUTE + 2_000);
  }

  @Test
  void claimThatArrivesAfterTheLeadershipBeginsNoSecondSchedule() {
    JobPlan second = JobPlan.cron("second", HOUR, 10_500).as("job", "2");
    world.onRun = run -> run.length = 10_000;
    JobReplica first = replica(HOURLY, second);
    pass(9_990);
    store.leastLatency = 1_500;
    store.mostLatency = 1_501;
    pass(200);
    store.leastLatency = 5;
    store.mostLatency = 6;
    first.isStopping = true;
    world.shop.grant(null);
    // The successor's thread goes to the second schedule.
    JobReplica successor = replica(second, HOURLY);
    successor.freeThreads = 1;
    successor.occupyThread(400);
    successor.timers.get(0).demandFiring();
    pass(MINUTE);
    assertThat(job.runs).singleElement().matches(run -> run.replica.equals(successor));
  }

  @Test
  void addedAndRemovedBeansKeepThePauseAndTheLastRun() {
    JobPlan plan = JobPlan.rate("job", HOUR);
    replica(plan);
    pass(MINUTE);
    store.edit(ID, JobActions::pause);
    deploy(plan.as("job", "eu"), plan.as("job", "us"));
    pass(MINUTE);
    assertLogged("job shop/job/us takes over the state of shop/job,");
    for (String id : List.of("shop/job/eu", "shop/job/us")) {
      assertThat(store.record(id).paused()).isTrue();
      store.edit(id, record -> JobActions.resume(record, null, Instant.EPOCH));
    }
    pass(MINUTE);
    store.edit("shop/job/us", JobActions::pause);
    deploy(plan);
    pass(MINUTE);
    assertThat(job.runs).hasSize(1);
    assertThat(store.record(ID).nextDue()).isEqualTo(Instant.ofEpochMilli(HOUR));
  }

  @Test
  void scheduleKeepsItsStateWhenAnotherIsAddedBeforeIt() {
    JobPlan plan = JobPlan.rate("job", HOUR);
    replica(plan);
    pass(MINUTE);
    deploy(JobPlan.cron("second", 10_000).as("job", ""), plan.as("job", "2"));
    pass(MINUTE);
    store.edit("shop/job/2", JobActions::pause);
    deploy(plan);
    pass(MINUTE);
    assertThat(job.runs).hasSize(1);
    assertThat(store.record(ID).paused()).isTrue();
  }

  @Test
  void scheduleInFrontTakesNoPastAndLeavesNoPause() {
    JobPlan plan = JobPlan.cron("job", 5_000);
    JobReplica first = replica(plan);
    pass(11_000);
    first.stop();
    pass(30_000);
    replica(JobPlan.cron("second", 20_000).as("job", ""), plan.as("job", "2"));
    pass(20_000);
    assertThat(world.ledger("second").runs)
        .singleElement()
        .matches(run -> run.due == MINUTE && run.call.previousDue().isEmpty());

    store.edit(ID, JobActions::pause);
    deploy(plan);
    pass(MINUTE);
    assertThat(dueTimes()).doesNotHaveDuplicates().contains(40_000L, 2 * MINUTE);
  }

  @Test
  void jobInCodeIsOwedFromItsDeclarationThroughAnOutage() {
    JobReplica only = replica();
    pass(1_000);
    only.cutOff(40_000, true);
    only.declare(HOURLY.inCode());
    pass(MINUTE);
    assertThat(dueTimes()).containsExactly(10_000L);
    assertThat(world.log).noneMatch(line -> line.contains("does not run until"));
  }

  @Test
  void jobInCodeStartsAfreshWhenItsRecordIsDeleted() {
    JobPlan plan = JobPlan.cron("job", HOUR, MINUTE).inCode();
    JobReplica first = replica(plan);
    pass(1_000);
    JobReplica second = replica(plan);
    pass(10_000);
    first.kill();
    second.cutOff(2 * MINUTE, true);
    store.delete(ID);
    pass(3 * MINUTE);
    assertThat(job.runs).isEmpty();
  }

  @Test
  void jobInCodeOwesNothingForTheTimeOfALeaderThatLackedIt() {
    JobReplica old = replica();
    pass(1_000);
    replica(HOURLY.inCode());
    pass(MINUTE);
    old.stop();
    pass(MINUTE);
    assertThat(job.runs).isEmpty();
  }

  @Test
  void newBeanInheritsNothingFromItsNeighbours() {
    JobPlan plan = JobPlan.rate("job", HOUR);
    replica(plan.as("job", "eu"));
    pass(MINUTE);
    deploy(plan.as("job", "us"));
    pass(MINUTE);
    assertThat(job.runs).hasSize(2);
  }

  @Test
  void handOverWaitsForAClaimThatRacesWithIt() {
    JobReplica first = replica(JobPlan.rate("job", 500));
    world.runUntil(10_001);
    first.election.drainsBeforeNextHold = true;
    JobRun next = nextRun(5_000);
    pass(4_000);
    assertThat(world.shop.token).isEqualTo(2).isEqualTo(next.call.token());
  }

  @Test
  void replicaWithoutRecordsWaitsThroughTwoQuickHandOvers() {
    replica(HOURLY);
    pass(5_000);
    JobReplica behind = new JobReplica(world, false, -2_000, 1_000_000).declare(HOURLY);
    nextRun(100).replica.stop();
    JobReplica between = replica(HOURLY);
    await(between.election::isLeader);
    between.stop();
    pass(MINUTE);
    assertThat(behind.election.isLeader()).isTrue();
    assertThat(job.runs).hasSize(1);
  }

  @Test
  void successorWithoutRecordsReportsTheFiringsOfADrain() {
    JobPlan plan = JobPlan.cron("job", 2_000);
    replicaWithoutRecords(plan.retrying());
    pass(5_000);
    replicaWithoutRecords(plan);
    nextRun(100, run -> run.fails = true).replica.stop();
    pass(10_000);
    job.requireAccounted(2_000, 0, 15_000);
    assertThat(job.reports).filteredOn(JobEvent.Missed.class::isInstance).hasSize(1);
    assertThat(job.reports).contains(new JobEvent.Failed());
    assertLogged("missed its firing of 1970-01-01T00:00:08Z");
    assertLogged("@JobOptions on job has no effect");
  }
}

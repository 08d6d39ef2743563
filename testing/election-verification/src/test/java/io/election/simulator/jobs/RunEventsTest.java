package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import io.election.api.JobSkipped;
import io.election.api.JobSucceeded;
import io.election.api.internal.FenceStore;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSchedule;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule J30: which listener hears which event, and how often. */
class RunEventsTest extends JobStage {

  private static final Instant DUE = Instant.ofEpochMilli(10_000);

  private static <T extends JobRunEvent> List<T> heard(JobReplica replica, Class<T> kind) {
    return replica.listener.heard.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @Test
  void onlyTheRunnerHearsOfASuccess() {
    JobReplica leader = replica(HOURLY);
    pass(1_000);
    JobReplica follower = replica(HOURLY);
    nextRun(3_000);
    pass(MINUTE);

    assertThat(leader.listener.heard).hasSize(1);
    JobSucceeded event = heard(leader, JobSucceeded.class).getFirst();
    assertThat(List.of(event.job(), event.due(), event.attempt())).containsExactly(ID, DUE, 1);
    assertThat(event.duration()).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
    assertThat(follower.listener.heard).isEmpty();
  }

  @Test
  void eachFailedAttemptSaysWhetherAnotherFollows() {
    JobReplica only = replica(HOURLY.retryingFailures(2, 1_000));
    world.onRun = run -> run.fails = true;
    pass(MINUTE);

    assertThat(heard(only, JobFailed.class))
        .extracting(JobFailed::due, JobFailed::attempt, JobFailed::willRetry)
        .containsExactly(tuple(DUE, 1, true), tuple(DUE, 2, true), tuple(DUE, 3, false));
    assertThat(heard(only, JobFailed.class).getFirst().failure()).hasMessage("no stock");
  }

  static List<JobPlan> plansOfTwentySeconds() {
    JobSchedule delay = new JobSchedule.Interval(Duration.ofSeconds(20), true, Duration.ZERO);
    return List.of(
        JobPlan.cron("job", 20_000), JobPlan.rate("job", 20_000), JobPlan.of("job", delay, 20_000));
  }

  @ParameterizedTest
  @MethodSource("plansOfTwentySeconds")
  void failureIsFinalIfTheNextFiringComesBeforeItsRetry(JobPlan plan) {
    JobReplica only = replica(plan.retryingFailures(5, 4_000));
    world.onRun = run -> run.fails = true;
    pass(5 * MINUTE);

    List<JobFailed> failures = heard(only, JobFailed.class);
    assertThat(failures).filteredOn(JobFailed::willRetry).hasSizeGreaterThan(5);
    for (int index = 1; index < failures.size(); index++) {
      assertThat(failures.get(index - 1).willRetry()).isEqualTo(failures.get(index).attempt() > 1);
    }
  }

  @Test
  void failureWithoutARetryDelayIsFinal() {
    JobReplica only = replica(HOURLY.retrying());
    nextRun(100, run -> run.fails = true);
    pass(MINUTE);

    assertThat(heard(only, JobFailed.class))
        .extracting(JobFailed::willRetry)
        .containsExactly(false);
  }

  @Test
  void exclusiveJobIsHeard() {
    JobReplica only = new JobReplica(world, true, 0, 1_000_000).onDemand().declare(HOURLY);
    nextRun(100, run -> run.fails = true);
    pass(MINUTE);

    assertThat(only.listener.heard).singleElement().isInstanceOf(JobFailed.class);
  }

  @Test
  void jobWithoutAStoreIsHeard() {
    JobReplica only = replicaWithoutRecords(JobPlan.cron("job", MINUTE, 10_000));
    nextRun(100, run -> run.fails = true);
    pass(MINUTE + 10_000);
    only.cutOff(MINUTE + 10_000, true);
    pass(MINUTE + 10_000);

    assertThat(only.listener.heard)
        .<Class<?>>extracting(Object::getClass)
        .containsExactly(JobFailed.class, JobSucceeded.class, JobMissed.class);
  }

  @Test
  void failureIsHeardDuringAnOutageOfTheStore() {
    JobReplica only = replica(HOURLY);
    nextRun(1_000, run -> run.fails = true);
    store.awayUntil = world.now + MINUTE;
    pass(2_000);

    assertThat(only.listener.heard).singleElement().isInstanceOf(JobFailed.class);
  }

  @Test
  void successorHearsOfAKilledRun() {
    JobReplica leader = replica(HOURLY);
    nextRun(MINUTE);
    JobReplica successor = replica(HOURLY);
    leader.kill();
    pass(MINUTE);

    assertThat(successor.listener.heard).hasSize(1);
    assertThat(heard(successor, JobAbandoned.class))
        .extracting(JobAbandoned::due, JobAbandoned::attempt, JobAbandoned::replica)
        .containsExactly(tuple(DUE, 1, leader.toString()));
  }

  @Test
  void frozenRunIsHeardOnceOnEachOfTwoReplicas() {
    JobReplica leader = replica(HOURLY);
    nextRun(MINUTE);
    JobReplica successor = replica(HOURLY);
    leader.freeze(30_000);
    pass(2 * MINUTE);

    assertThat(successor.listener.heard).singleElement().isInstanceOf(JobAbandoned.class);
    assertThat(leader.listener.heard).singleElement().isInstanceOf(JobAbandoned.class);
  }

  @Test
  void runThatAnOperatorAbandonsIsHeardOnceOnItsReplica() {
    JobReplica only = replica(HOURLY);
    JobRun run = nextRun(MINUTE);
    abandon();
    only.driver.reportAbandoned(ID, run.claim);
    pass(2 * MINUTE);

    assertThat(only.listener.heard).singleElement().isInstanceOf(JobAbandoned.class);
  }

  @Test
  void timedOutRunIsHeardOnceOnItsReplicaThoughItThenLosesItsLease() {
    JobPlan limited = HOURLY.limitedTo(10_000);
    JobReplica leader = replica(limited);
    nextRun(HOUR, run -> run.isFenced = true);
    replica(limited);
    pass(9_000);
    leader.cutOff(MINUTE, true);
    pass(2 * MINUTE);

    assertThat(job.reports).anyMatch(JobEvent.Lost.class::isInstance);
    assertThat(leader.listener.heard).singleElement().isInstanceOf(JobAbandoned.class);
  }

  @Test
  void timedOutRunIsHeardOnceThoughAnOperatorThenAbandonsIt() throws SQLException {
    JobReplica only = replica(HOURLY.limitedTo(10_000));
    JobRun run = nextRun(HOUR, hung -> hung.isFenced = true);
    pass(1_000);
    // A transaction that stays open keeps the fence from being raised.
    world.fences.check(null, world.fences.raise(FenceStore.rowOfJob(ID), 1, () -> true));
    pass(10_000);
    abandon();
    only.driver.reportAbandoned(ID, run.claim);
    pass(MINUTE);

    assertThat(job.reports)
        .anyMatch(
            event -> event instanceof JobEvent.Lost it && it.isByOperator() && !it.isOnlyReport());
    assertThat(only.listener.heard).singleElement().isInstanceOf(JobAbandoned.class);
  }

  @Test
  void replicaWithoutTheJobHearsOfTheDeadRunThatAnOperatorAbandons() {
    JobReplica runner = replica(HOURLY);
    JobRun run = nextRun(MINUTE);
    JobReplica asked = replica();
    runner.kill();
    abandon();
    asked.driver.reportAbandoned(ID, run.claim);
    pass(1_000);

    assertThat(heard(asked, JobAbandoned.class)).extracting(JobAbandoned::job).containsExactly(ID);
  }

  @Test
  void firingsOfADowntimeAreOneMiss() {
    JobReplica first = replica(HOURLY);
    pass(MINUTE);
    first.kill();
    pass(2 * HOUR + 20 * MINUTE);
    JobReplica next = replica(HOURLY);
    pass(MINUTE);

    assertThat(heard(next, JobMissed.class))
        .extracting(JobMissed::firstDue, JobMissed::due, JobMissed::count)
        .containsExactly(tuple(DUE.plusMillis(HOUR), DUE.plusMillis(2 * HOUR), 2));
  }

  @Test
  void firingsDuringARunAreSkipped() {
    JobReplica only = replica(JobPlan.cron("job", 10_000));
    JobRun run = nextRun(35_000);
    pass(MINUTE);

    assertThat(heard(only, JobSkipped.class))
        .extracting(event -> event.firstDue().toEpochMilli(), JobSkipped::count)
        .containsExactly(tuple(run.due + 10_000, 3));
  }

  @Test
  void stopWaitsForTheListenerOfItsLastRun() {
    world.listenerTime = 10_000;
    JobReplica only = replica(HOURLY);
    nextRun(5_000, run -> run.fails = true);
    only.stop();
    await(() -> only.process.isDead);

    assertThat(only.listener.heard).singleElement().isInstanceOf(JobFailed.class);
  }

  @Test
  void stopEndsAtItsBoundAndReportsTheUnheardEvent() {
    world.listenerTime = HOUR;
    JobReplica only = replica(HOURLY);
    nextRun(5_000, run -> run.fails = true);
    only.stop();
    pass(SimulatedElection.DRAIN_TIMEOUT + 1_000);

    assertThat(only.process.isDead).isTrue();
    assertLogged("which have not handled 1 event");
  }
}

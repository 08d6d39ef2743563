package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.tasks.internal.ScheduledJob;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an operator sees of a run that skips firings or hangs (rules J7, J28). */
class SlowRunTest extends JobStage {

  private static final JobPlan OFTEN = JobPlan.cron("job", 9 * MINUTE, 10_000);

  private static ScheduledJob jobOf(JobReplica replica) {
    return replica.timers.getFirst().job;
  }

  private List<String> warnings() {
    return world.log.stream().filter(line -> line.contains("has run for")).toList();
  }

  @Test
  void eventOfARunSaysHowManyFiringsItHasSkipped() {
    JobReplica only = replica(JobPlan.cron("job", MINUTE));
    nextRun(9 * MINUTE + 30_000);
    pass(9 * MINUTE);
    nextRun(70_000, run -> run.fails = true);
    nextRun(100);
    pass(1_000);

    List<JobHistoryEvent> events = jobOf(only).history().seen("only");
    assertThat(events)
        .extracting(JobHistoryEvent::kind, event -> event.detail().replaceFirst("; .+", "; …"))
        .containsExactly(
            tuple(Kind.SUCCEEDED, "skipped 9 firings"),
            tuple(Kind.FAILED, "skipped 1 firing; …"),
            tuple(Kind.SUCCEEDED, ""));
  }

  @Test
  void runThatHangsAfterADeploymentGetsOneWarningAndShowsItsAge() {
    replica(OFTEN);
    nextRun(40_000);
    pass(MINUTE);
    JobReplica successor = deploy(OFTEN);
    nextRun(8 * MINUTE);

    pass(118_000);
    assertThat(warnings()).isEmpty();
    assertThat(jobOf(successor).oldestRun())
        .isBetween(Duration.ofSeconds(118), Duration.ofSeconds(119));
    pass(4_000);
    assertThat(warnings()).singleElement().asString().contains("job shop/job has run for 12");
    pass(6 * MINUTE);

    assertThat(warnings()).hasSize(1);
    assertThat(jobOf(successor).oldestRun()).isZero();
  }

  @Test
  void runsThatVaryOrStayUnderAMinuteGetNoWarning() {
    replica(OFTEN);
    for (long length : List.of(3 * MINUTE, 100L, 8 * MINUTE)) {
      nextRun(length);
    }
    pass(8 * MINUTE + 1_000);
    nextRun(100);
    pass(1_000);
    deploy(OFTEN);
    nextRun(55_000);
    pass(2 * MINUTE);

    assertThat(warnings()).isEmpty();
  }

  @Test
  void hangThatEndsInAFailureIsNoMeasureForTheNextOne() {
    replica(OFTEN);
    nextRun(100);
    nextRun(5 * MINUTE, run -> run.fails = true);
    nextRun(5 * MINUTE);
    pass(5 * MINUTE);

    assertThat(warnings()).hasSize(2);
  }

  @Test
  void firstRunWithoutARecordGetsItsWarningAfterAnHour() {
    replicaWithoutRecords(JobPlan.cron("job", 24 * HOUR, 10_000));
    nextRun(2 * HOUR);

    pass(HOUR - 2_000);
    assertThat(warnings()).isEmpty();
    pass(4_000);
    assertThat(warnings()).singleElement().asString().contains("it may hang");
  }

  @Test
  void overdueWarningNamesBothRemediesForALeaderThatLacksTheJob() {
    replica();
    pass(1_000);
    replica(JobPlan.cron("job", MINUTE));
    pass(3 * MINUTE);

    assertThat(world.log)
        .anyMatch(line -> line.contains("is overdue"))
        .allMatch(line -> line.endsWith("a named election or make it @Exclusive"));
  }
}

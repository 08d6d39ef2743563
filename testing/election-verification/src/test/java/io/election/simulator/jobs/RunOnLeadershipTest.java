package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.schedule.JobActions;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A job that also runs when its replica comes to lead. */
class RunOnLeadershipTest extends JobStage {

  private static JobPlan onLeadership(JobPlan plan) {
    return new JobPlan(
        "job",
        new JobSpec(
            "job",
            "",
            "job",
            "",
            plan.spec().schedule(),
            JobSpec.USUAL_CATCH_UP,
            0,
            false,
            true,
            true,
            Duration.ZERO),
        plan.period());
  }

  @Test
  void eachLeaderRunsItOnceAndAPauseDelaysThat() {
    JobPlan plan = onLeadership(JobPlan.rate("job", HOUR));
    JobReplica first = replica(plan);
    pass(MINUTE);
    JobReplica second = deploy(plan);
    pass(MINUTE);
    store.edit(ID, JobActions::pause);
    JobReplica third = deploy(plan);
    pass(MINUTE);
    assertThat(job.runs).map(run -> run.replica).containsExactly(first, second);

    store.edit(ID, record -> JobActions.resume(record, null, Instant.EPOCH));
    pass(MINUTE);
    assertThat(job.runs).map(run -> run.replica).containsExactly(first, second, third);
  }

  @Test
  void catchUpCountsAsThatRun() {
    JobReplica first = replica(onLeadership(HOURLY));
    pass(8_000);
    replica(onLeadership(HOURLY));
    first.kill();
    pass(MINUTE);
    assertThat(dueTimes()).hasSize(2).endsWith(10_000L);
  }
}

package io.election.quarkus.runtime;

import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;

/**
 * Skips the turn of a scheduled job where this application does not lead, so that the turn is told
 * as skipped and not as done. The extension gives it to every {@code @Scheduled} method that is
 * {@code @LeaderOnly}. It also asks the {@code skipExecutionIf} that the application wrote there.
 */
public class NotLeader implements SkipPredicate {

  private final LeaderJobs jobs;

  NotLeader(LeaderJobs jobs) {
    this.jobs = jobs;
  }

  @Override
  public boolean test(ScheduledExecution execution) {
    return !jobs.runs(execution);
  }
}

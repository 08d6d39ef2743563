package io.election.framework;

import io.election.tasks.schedule.JobSpec;
import java.util.Optional;

/** Words what an application without a job store would lose (rule J19). */
final class JobNeeds {

  private static final String STORE =
      "set election.schedule.store=jdbc, which needs engine-jdbc and a data source";

  private static final String CHOICE =
      " would miss a firing during a change of leader, since this engine has no job store; "
          + STORE
          + ", or accept that with election.schedule.store=none";

  static final String OF_SCHEDULER = "the application injects LeaderScheduler, whose jobs" + CHOICE;

  private JobNeeds() {}

  /**
   * Returns the line that refuses a job without a store.
   *
   * @param acceptsMisses whether the application has chosen to have no store
   */
  static Optional<String> of(JobSpec job, boolean acceptsMisses) {
    if (job.retries() > 0) {
      return Optional.of(
          "job "
              + job.method()
              + " cannot be retried without a job store; "
              + STORE
              + ", or remove retries");
    } else if (job.hasTimeout()) {
      return Optional.of(
          "job "
              + job.method()
              + " cannot have a time limit without a job store; "
              + STORE
              + ", or remove timeout");
    }
    return job.schedule().isShared() && !job.catchUp().isZero() && !acceptsMisses
        ? Optional.of("job " + job.method() + CHOICE)
        : Optional.empty();
  }

  /** Returns the line that refuses a job whose timer fires on any one replica. */
  static String ofClusteredTimer(JobSpec job) {
    return "job "
        + job.method()
        + " would lose each firing that clustered Quartz gives to a follower, since it has no job store; "
        + STORE
        + ", or remove @LeaderOnly";
  }
}

package io.election.tasks.schedule;

import io.election.api.admin.AdminException;
import io.election.api.internal.RetiredRecords;
import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator's changes to a job's record (rule J15). None touches the claim, so none repeats a
 * firing. A spec is null if this replica lacks the job.
 */
public final class JobActions {

  private static final String REPLACED =
      "was replaced in a deployment; the overview lists its method under the present id";

  private JobActions() {}

  /** A requested run waits for the end of the pause. */
  public static JobRecord pause(JobRecord record) {
    if (FormerRecords.isReplaced(record)) {
      throw refusal(record, REPLACED);
    }
    return record.withFlags(true, record.runRequested());
  }

  /** Plans the next firing too, which may be due before the leader reads the record again. */
  public static JobRecord resume(JobRecord record, @Nullable JobSpec spec, Instant now) {
    JobRecord resumed = record.withFlags(false, record.runRequested());
    return record.paused()
            && record.nextDue() == null
            && spec != null
            && spec.schedule().isShared()
            && spec.scheduleText().equals(record.schedule())
        ? resumed.withPlan(record.schedule(), spec.schedule().after(now))
        : resumed;
  }

  /** Returns why a requested run would not begin, as the end of a sentence about the job. */
  public static Optional<String> obstacleToRun(JobRecord record, @Nullable JobSpec spec) {
    boolean followsItsTimer =
        spec == null
            ? RetiredRecords.scheduleOf(record).equals(JobSchedule.Stated.RUN_ONCE.text())
            : !spec.firesOnDemand() || spec.schedule() instanceof JobSchedule.Stated;
    if (FormerRecords.isReplaced(record)) {
      return Optional.of(REPLACED);
    } else if (followsItsTimer) {
      return Optional.of("has a timer that cannot fire on demand");
    }
    return record.paused() ? Optional.of("is paused; resume it first") : Optional.empty();
  }

  /**
   * Requests a run.
   *
   * @param first the record at the first try. A later claim has served the request, and may even be
   *     the effect of a write whose answer was lost
   */
  public static JobRecord run(JobRecord record, JobRecord first, @Nullable JobSpec spec) {
    if (FiringPlan.lastDue(record).isAfter(FiringPlan.lastDue(first))) {
      return record;
    }
    Optional<String> obstacle = obstacleToRun(record, spec);
    if (obstacle.isPresent()) {
      throw refusal(record, obstacle.get());
    }
    return record.withFlags(false, true);
  }

  /** Ends the lease of the run with this id. */
  public static JobRecord abandon(JobRecord record, String run, Instant now) {
    if (record.run() == null || !Retries.leaseId(record.run().id()).equals(Retries.leaseId(run))) {
      throw refusal(record, "has no run " + JobSpec.storable(run) + "; it may have ended");
    }
    return Retries.abandon(record, now);
  }

  /**
   * Retires a job that was removed or cancelled. The claim and the pause stay, since it may return.
   */
  public static JobRecord forget(JobRecord record, @Nullable JobSpec spec) {
    if (spec != null) {
      throw refusal(record, "is declared on this replica; pause it, or remove it first");
    } else if (record.run() != null) {
      throw refusal(record, "has a run; wait for its end, or abandon it first");
    }
    String mark = RetiredRecords.isRetired(record) ? "" : StoredTexts.FORGOTTEN;
    return record.withPlan(JobSpec.storable(mark + record.schedule()), null);
  }

  private static AdminException refusal(JobRecord record, String reason) {
    return new AdminException(AdminException.Kind.REFUSED, "job " + record.id() + " " + reason);
  }
}

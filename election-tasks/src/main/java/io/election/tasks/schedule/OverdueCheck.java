package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the reason why a job does not run (rule J12). A part of {@link RecordedPolicy}. */
final class OverdueCheck {

  /** A fail-over takes a little more than one ttl. */
  private static final int PATIENCE_IN_TTLS = 3;

  private final JobSpec spec;
  private final JobView view;
  private final FiringPlan plan;
  private final Duration failOver;
  private final Duration patience;
  private final long startNanos;

  /** Stands in for the next due time while no leader has created the record. */
  private final @Nullable Instant firstDue;

  private @Nullable Instant awaited;
  private long awaitedSinceNanos;
  private long runSeenNanos;
  private Duration allowance = Duration.ZERO;

  OverdueCheck(JobSpec spec, JobRunner runner, JobView view, FiringPlan plan, JobTime now) {
    this.spec = spec;
    this.view = view;
    this.plan = plan;
    this.startNanos = now.nanos();
    this.failOver = runner.ttl().multipliedBy(PATIENCE_IN_TTLS);
    this.patience = failOver.plus(spec.schedule().warmUp()).plus(spec.schedule().maxDelay());
    this.firstDue = plan.create(now).nextDue();
  }

  /**
   * Returns the problem as the end of a sentence about the job, or null.
   *
   * @param obstacle returns a cause that the record does not show, or null
   */
  @Nullable String problem(Supplier<@Nullable String> obstacle, JobTime now) {
    JobRecord record = view.record();
    if (view.damage() != null) {
      return "does not run, since its record is damaged: "
          + view.damage()
          + "; correct or delete the record";
    } else if (record != null && isClaimedAhead(record, now)) {
      return "does not run before "
          + FiringPlan.lastDue(record)
          + ", since that time is claimed already; correct the clocks, and delete the record to reset it";
    }
    Instant due = record == null ? firstDue : owedSince(record);
    boolean isOwed =
        due != null
            && due.isBefore(now.wall())
            && (record == null || !(record.paused() || FormerRecords.isReplaced(record)))
            && plan.unmarkedUntil(now).isBefore(now.wall().minus(patience));
    if (!isOwed || !Objects.equals(due, awaited)) {
      // On the monotonic clock, so that a start or a jump of the wall clock raises no alarm.
      awaited = isOwed ? due : null;
      awaitedSinceNanos = now.nanos();
    }
    if (record != null && record.run() != null) {
      allowance = usualLength(record);
      runSeenNanos = now.nanos();
    } else if (now.hasPassed(FiringPlan.ON_TIME.plus(FiringPlan.ON_TIME), runSeenNanos)) {
      // Not at once, or the job would be overdue for the moment between its run and the next claim.
      allowance = Duration.ZERO;
    }
    return now.hasPassed(patience.plus(allowance), awaitedSinceNanos)
        ? "is overdue since "
            + due
            + ": "
            + Objects.requireNonNullElse(obstacle.get(), cause(record))
        : null;
  }

  private @Nullable Instant owedSince(JobRecord record) {
    Claim claim = record.claim();
    return claim != null
            && record.run() == null
            && Retries.isUndecided(record.result())
            && claim.attempt() <= spec.retries()
        ? claim.due()
        : record.nextDue();
  }

  /** A leader that has the job creates its record at once, long before the first firing. */
  boolean lacksLeader(JobTime now) {
    return view.record() == null
        && view.damage() == null
        && now.hasPassed(failOver, startNanos)
        && view.isConfirmedSince(view.seenNanos() + failOver.toNanos())
        && plan.unmarkedUntil(now).isBefore(now.wall().minus(failOver));
  }

  private boolean isClaimedAhead(JobRecord record, JobTime now) {
    return spec.schedule().isShared()
        && FiringPlan.lastDue(record).isAfter(now.wall().plus(FiringPlan.MOST_SKEW));
  }

  /** A job that always outlasts its interval is reported only if it takes twice as long. */
  private static Duration usualLength(JobRecord record) {
    return record.result() == null
        ? Duration.ZERO
        : record.result().duration().plus(record.result().duration());
  }

  private String cause(@Nullable JobRecord record) {
    if (view.isFailing()) {
      return "the job store fails";
    } else if (record != null && Retries.hasOnlyEarlierRuns(record)) {
      return "an earlier run has not ended; abandon it if it hangs";
    } else if (record != null && record.run() != null && record.claim() != null) {
      return "its run on "
          + record.claim().replica()
          + " began at "
          + record.claim().started()
          + " and has not ended";
    }
    return "no replica leads, or the leader lacks the job or a free scheduler thread";
  }
}

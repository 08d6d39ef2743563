package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the reason why a job does not run (rule J12). A part of {@link RecordedPolicy}. */
final class OverdueCheck {

  /** A fail-over takes a little more than one ttl. */
  private static final int PATIENCE_IN_TTLS = 3;

  private final JobSpec spec;
  private final JobView view;
  private final FiringPlan plan;
  private final Retries retries;
  private final MethodLock method;
  private final Backlog backlog;
  private final Duration failOver;
  private final Duration patience;
  private final long startNanos;

  /** Stands in for the next due time while no leader has created the record. */
  private final @Nullable Instant firstDue;

  private @Nullable JobRecord seen;
  private boolean wasMissing;
  private @Nullable Instant awaited;
  private long awaitedSinceNanos;
  private long runSeenNanos;
  private Duration allowance = Duration.ZERO;

  OverdueCheck(RecordDrafts job, Backlog backlog, JobTime now) {
    this.spec = job.spec();
    this.view = job.view();
    this.plan = job.plan();
    this.retries = job.retries();
    this.method = job.method();
    this.backlog = backlog;
    this.startNanos = now.nanos();
    this.failOver = job.runner().ttl().multipliedBy(PATIENCE_IN_TTLS);
    this.patience = failOver.plus(spec.schedule().warmUp()).plus(spec.schedule().maxDelay());
    this.firstDue = plan.create(now).nextDue();
  }

  /** Tells the backlog of each new claim. */
  void see(@Nullable JobRecord record, JobTime now) {
    Claim claim = record == null ? null : record.claim();
    if (record != null && claim != null && claim.attempt() == 1 && isNew(claim, now)) {
      // The claim of an interval job has the time of its start, and not its place in the queue.
      Instant planned = seen == null ? firstDue : seen.nextDue();
      backlog.claimed(
          planned != null && planned.isBefore(claim.due()) ? planned : claim.due(),
          failOver.plus(usualLength(record)),
          now);
    }
    if (record != null && wasMissing) {
      backlog.created(now);
    }
    wasMissing = record == null;
    seen = record;
  }

  private boolean isNew(Claim claim, JobTime now) {
    return seen == null
        ? claim.started().isAfter(now.wall().minus(failOver))
        : !claim.equals(seen.claim());
  }

  /**
   * Returns the problem as the end of a sentence about the job, or null.
   *
   * @param obstacle returns a cause that the record does not show, or null
   * @param events hears of a queue that moves, which is no problem of this job
   */
  @Nullable String problem(
      Supplier<@Nullable String> obstacle, Consumer<JobEvent> events, JobTime now) {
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
    Instant due = record == null ? firstDue : owedSince(record, now);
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
    if (due == null || !now.hasPassed(patience.plus(allowance), awaitedSinceNanos)) {
      return null;
    } else if (record != null && delaysNextRun(record)) {
      return "is still running: " + describeRun(record) + " and goes on; abandon it if it hangs";
    } else if (!isQueued(record, due, now)) {
      return "is overdue since "
          + due
          + ": "
          + Objects.requireNonNullElse(obstacle.get(), cause(record, due, now));
    } else if (!view.isFailing() && backlog.takeReport(now)) {
      events.accept(new JobEvent.Queued(due, method.isOnDemand()));
    }
    return null;
  }

  /** A fixed delay counts from the end of a run, so no firing is due while that is renewed. */
  private boolean delaysNextRun(JobRecord record) {
    return spec.schedule() instanceof JobSchedule.Interval interval
        && interval.countsFromEnd()
        && record.run() != null
        && !Retries.hasOnlyEarlierRuns(record)
        && !view.hasExpired(record.run())
        && !view.isFailing();
  }

  private static String describeRun(JobRecord record) {
    Claim claim = Objects.requireNonNull(record.claim());
    return "its run on " + claim.replica() + " began at " + claim.started();
  }

  /**
   * A firing that waits until the next one is due gets merged, so that wait is reported. A failed
   * call to the store changes nothing, since an outage stops the queue.
   */
  private boolean isQueued(@Nullable JobRecord record, Instant due, JobTime now) {
    if (record == null || !backlog.movesTowards(due, now)) {
      return false;
    }
    Instant next = spec.schedule().after(due);
    return record.run() == null && (next == null || next.isAfter(now.wall()));
  }

  private boolean isRetry(@Nullable JobRecord record, Instant due, JobTime now) {
    return record != null && due.equals(retries.afterFailure(record, Duration.ZERO, now));
  }

  private @Nullable Instant owedSince(JobRecord record, JobTime now) {
    Instant retry = retries.afterFailure(record, Duration.ZERO, now);
    if (retry != null && (record.nextDue() == null || retry.isBefore(record.nextDue()))) {
      return retry;
    }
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

  /** The records of thousands of jobs take a while. */
  boolean awaitsCreation(JobTime now) {
    return backlog.isCreating(failOver, now);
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

  private String cause(@Nullable JobRecord record, Instant due, JobTime now) {
    if (view.isFailing()) {
      return JobEvent.Problem.STORE_FAILS;
    } else if (record != null && Retries.hasOnlyEarlierRuns(record)) {
      return "an earlier run has not ended; abandon it if it hangs";
    } else if (record != null && record.run() != null) {
      return describeRun(record) + " and has not ended";
    } else if (isRetry(record, due, now)) {
      return "its retry has not begun: no replica leads, or the leader lacks retryDelay"
          + " or a free scheduler thread";
    }
    return "no replica leads, or the leader lacks the job or a free scheduler thread"
        + "; if only some replicas have the job, give it a named election or make it @Exclusive";
  }
}

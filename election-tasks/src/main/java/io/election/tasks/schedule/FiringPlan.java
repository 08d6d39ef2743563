package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.schedule.JobSchedule.Cron;
import io.election.tasks.schedule.JobSchedule.Interval;
import io.election.tasks.schedule.JobSchedule.Stated;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Computes which firing a leader owes (rules J6 to J8, J14). A part of {@link RecordedJob}. */
final class FiringPlan {

  /** A firing that is less late counts as on time. */
  static final Duration ON_TIME = Duration.ofSeconds(1);

  /**
   * A longer initial delay delays only the job's very first run, or deployments would starve it.
   */
  private static final Duration LONGEST_WARM_UP = Duration.ofMinutes(10);

  /** A record that is further ahead comes from a wrong clock. */
  static final Duration MOST_SKEW = Duration.ofMinutes(1);

  private static final int MOST_COUNTED = 1000;

  private final JobSpec spec;
  private final JobSchedule schedule;
  private final String text;
  private final long startNanos;

  long leadsSinceNanos;

  /** When a call of the store last failed. */
  long failedNanos;

  // A cron expression is too costly to be asked at each look.
  private Instant checkedNext = Instant.MIN;
  private Instant checkedAt = Instant.MIN;

  /** Nothing up to this time is owed, even if a restore has turned the record back. */
  private Instant settled = Instant.MIN;

  private @Nullable Long unmarkedUntilNanos;

  FiringPlan(JobSpec spec, JobTime start) {
    this.spec = spec;
    this.schedule = spec.schedule();
    this.text = JobSpec.storableKey(schedule.text());
    this.startNanos = start.nanos();
    this.leadsSinceNanos = start.nanos();
    this.failedNanos = start.nanos();
  }

  /** Notes a firing that has run, or was skipped on purpose. */
  void settle(Instant due, JobTime now) {
    if (isPast(due, now)) {
      settled = later(settled(now), due.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  /** A time from before the clock was turned back must not undo an operator's reset. */
  private Instant settled(JobTime now) {
    return isPast(settled, now) ? settled : Instant.MIN;
  }

  private static boolean isPast(Instant time, JobTime now) {
    return time.isBefore(now.wall().plus(ON_TIME));
  }

  void sawUnmarkedLeader(long untilNanos) {
    unmarkedUntilNanos = untilNanos;
  }

  Instant unmarkedUntil(JobTime now) {
    return unmarkedUntilNanos == null ? Instant.MIN : now.wallAt(unmarkedUntilNanos);
  }

  boolean hasLedSince(Instant due, JobTime now) {
    return !now.wallAt(leadsSinceNanos).isAfter(due);
  }

  /** J7: nothing is owed for the time before the record. */
  JobRecord create(JobTime now) {
    JobRecord record = JobRecord.of(spec.id(), text);
    Instant from = now.wallAt(leadsSinceNanos);
    if (schedule instanceof Cron cron && cron.owedFrom().isBefore(from)) {
      from = cron.owedFrom();
    }
    return record.withPlan(text, first(record, from, now));
  }

  private @Nullable Instant first(JobRecord record, Instant from, JobTime now) {
    if (schedule instanceof Cron cron) {
      return cron.after(later(from.minusMillis(1), lastDue(record)));
    } else if (schedule instanceof Interval interval) {
      return record.claim() == null
          ? now.wallAt(startNanos).plusMillis(interval.initialDelay().toMillis())
          : interval.after(lastDue(record));
    }
    return null;
  }

  /**
   * Returns the record with this replica's schedule, and without the firings that will never run.
   */
  JobRecord update(JobRecord record, JobTime now, Consumer<JobEvent> events) {
    Instant next = record.nextDue();
    if (record.paused()) {
      return record.withPlan(text, null);
    } else if (!record.schedule().equals(text)) {
      events.accept(new JobEvent.Rescheduled(record.schedule(), text));
      next = first(record, next != null && next.isBefore(now.wall()) ? next : now.wall(), now);
    } else if (next == null || isTooLate(record, next, now)) {
      next = first(record, now.wall(), now);
    }
    Instant done = later(settled(now), lastDue(record));
    if (next != null && !next.isAfter(done)) {
      next = after(done);
    }
    if (next != null && !(schedule instanceof Interval)) {
      next = dropUnwanted(next, now, events);
    }
    return record.withPlan(text, next);
  }

  /** Finds a plan that a wrong clock has made, or a longer initial delay than the present one. */
  private boolean isTooLate(JobRecord record, Instant next, JobTime now) {
    if (!(schedule instanceof Cron) && record.claim() != null) {
      return false;
    } else if (next.equals(checkedNext) && !now.wall().isBefore(checkedAt)) {
      return false;
    }
    Instant expected = first(record, now.wall().plus(MOST_SKEW), now);
    if (expected != null && next.isAfter(expected.plus(MOST_SKEW))) {
      return true;
    }
    checkedNext = next;
    checkedAt = now.wall();
    return false;
  }

  private @Nullable Instant dropUnwanted(Instant first, JobTime now, Consumer<JobEvent> events) {
    Instant next = first;
    if (!first.isAfter(unmarkedUntil(now))) {
      Instant last = latest(first, unmarkedUntil(now));
      events.accept(new JobEvent.LeftToUnmarked(first, last));
      next = after(last);
    }
    // A framework that cannot fire on demand may be about to fire by itself.
    Instant limit = spec.firesOnDemand() ? now.wall() : now.wall().minus(ON_TIME);
    if (next == null || next.isAfter(limit)) {
      return next;
    }
    Instant last = latest(next, limit);
    if (spec.firesOnDemand() ? isInWindow(last, now) : hasLedSince(last, now)) {
      return next;
    }
    events.accept(new JobEvent.Missed(next, last, count(next, last)));
    return after(last);
  }

  /** A firing that only waited for a thread of the leader was not missed, and runs at any age. */
  private boolean isInWindow(Instant due, JobTime now) {
    return (hasLedSince(due, now) && now.wallAt(failedNanos).isBefore(due.plus(ON_TIME)))
        || Duration.between(due, now.wall()).compareTo(spec.catchUp()) <= 0;
  }

  private int count(Instant first, Instant last) {
    int count = 0;
    for (Instant due = first;
        due != null && !due.isAfter(last) && count < MOST_COUNTED;
        due = after(due)) {
      count++;
    }
    return count;
  }

  /**
   * Returns the due time that a request would claim now, or null.
   *
   * @param record a result of {@link #update}
   * @param unchanged for how long this replica has seen the same version
   */
  @Nullable Instant due(JobRecord record, JobRequest request, Duration unchanged, JobTime now) {
    if (record.paused()) {
      return null;
    } else if (owesRetry(record)) {
      return lastDue(record);
    }
    Instant next = record.nextDue();
    Instant fired = request.due;
    Instant unplanned = later(now.wall(), lastDue(record).plusMillis(1));
    if (schedule instanceof Cron cron) {
      // A timer counts on the monotonic clock, and may fire before the wall clock says so.
      Instant limit = fired == null ? now.wall() : later(fired, now.wall());
      if (next != null && !next.isAfter(limit)) {
        return cron.latest(next, limit);
      }
    } else if (schedule instanceof Interval interval) {
      if (interval.isFrequent() ? fired != null : isDue(interval, record, unchanged, now)) {
        boolean isOnTime =
            next != null
                && !next.isAfter(now.wall())
                && now.wall().isBefore(next.plus(ON_TIME).plus(interval.maxDelay()));
        return isOnTime && !interval.isFrequent() ? next : now.wall();
      }
    } else if (schedule instanceof Stated) {
      Instant done = later(lastDue(record), later(settled(now), unmarkedUntil(now)));
      return fired != null && fired.isAfter(done) && isInWindow(fired, now) ? fired : null;
    } else if (fired != null) {
      return unplanned;
    }
    return record.runRequested() ? unplanned : null;
  }

  /** An interval also passes on the monotonic clock, so a wrong wall clock cannot stop the job. */
  private boolean isDue(Interval interval, JobRecord record, Duration unchanged, JobTime now) {
    Instant next = record.nextDue();
    boolean hasWaited = record.claim() != null && unchanged.compareTo(interval.period()) >= 0;
    return now.hasPassed(warmUp(), startNanos)
        && (hasWaited || (next != null && !next.isAfter(now.wall())));
  }

  /** Returns for how long after its start a replica does not run the job. */
  Duration warmUp() {
    return schedule instanceof Interval interval
            && interval.initialDelay().compareTo(LONGEST_WARM_UP) <= 0
        ? interval.initialDelay()
        : Duration.ZERO;
  }

  /** J10: an abandoned firing is repeated a bounded number of times. */
  boolean owesRetry(JobRecord record) {
    return record.run() == null
        && record.result() != null
        && record.result().outcome() == Outcome.ABANDONED
        && record.claim() != null
        && record.claim().attempt() <= spec.retries();
  }

  /** Returns the record with the firing that follows a claim. A stored schedule of others stays. */
  JobRecord planAfter(JobRecord record, Instant due, @Nullable Instant stated) {
    return record.schedule().equals(text)
        ? record.withPlan(text, schedule instanceof Stated ? stated : after(due))
        : record;
  }

  /**
   * J7: the firings that a punctual run would have covered are not owed. So a catch-up that ends
   * just after the next due time does not cost that firing.
   */
  JobRecord planAfterRun(JobRecord record, Duration duration, Instant ended) {
    if (schedule instanceof Interval interval) {
      return interval.countsFromEnd() ? planAfter(record, ended, null) : record;
    }
    Instant covered = lastDue(record).plus(duration);
    boolean coversNext = record.nextDue() != null && !record.nextDue().isAfter(covered);
    return coversNext && !spec.mayOverlap() ? planAfter(record, covered, null) : record;
  }

  private @Nullable Instant after(Instant time) {
    if (schedule instanceof Cron cron) {
      return cron.after(time);
    }
    return schedule instanceof Interval interval ? interval.after(time) : null;
  }

  private Instant latest(Instant first, Instant limit) {
    return schedule instanceof Cron cron ? cron.latest(first, limit) : first;
  }

  static Instant lastDue(JobRecord record) {
    return record.claim() == null ? Instant.MIN : record.claim().due();
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}

package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.tasks.schedule.JobSchedule.Cron;
import io.election.tasks.schedule.JobSchedule.Interval;
import io.election.tasks.schedule.JobSchedule.Stated;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Computes which firing a leader owes (rules J6 to J8, J14, J25, J26). A part of {@link
 * RecordedPolicy}.
 */
final class FiringPlan {

  /** A firing that is less late counts as on time. */
  static final Duration ON_TIME = Duration.ofSeconds(1);

  /** A record that is further ahead comes from a wrong clock. */
  static final Duration MOST_SKEW = Duration.ofMinutes(1);

  private static final int MOST_COUNTED = 1000;
  static final String TOO_LATE = "no replica could run it then, and it is too late to catch up";

  private final JobSpec spec;
  private final JobSchedule schedule;
  private final String text;
  private final long startNanos;

  private final Readiness readiness;

  // A cron expression is too costly to be asked at each look.
  private Instant checkedNext = Instant.MIN;
  private Instant checkedAt = Instant.MIN;

  /** Nothing up to this time is owed, even if a restore has turned the record back. */
  private Instant settled = Instant.MIN;

  private boolean owesFromDeclaration = true;
  private @Nullable Long unmarkedUntilNanos;

  /** O4: the next firing by this replica's schedule, which another version may have overwritten. */
  private @Nullable Instant ownNext;

  private @Nullable StoredZone lastZone;

  FiringPlan(JobSpec spec, Readiness readiness, JobTime start) {
    this.spec = spec;
    this.schedule = spec.schedule();
    this.text = spec.scheduleText();
    this.startNanos = start.nanos();
    this.readiness = readiness;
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

  private boolean isPast(Instant time, JobTime now) {
    return time.isBefore(now.wall().plus(schedule.isShared() ? MOST_SKEW : ON_TIME));
  }

  void sawUnmarkedLeader(long untilNanos) {
    unmarkedUntilNanos = untilNanos;
  }

  Instant unmarkedUntil(JobTime now) {
    return unmarkedUntilNanos == null ? Instant.MIN : now.wallAt(unmarkedUntilNanos);
  }

  boolean isScheduleOf(JobRecord record) {
    return record.schedule().equals(text);
  }

  /** J26: returns null unless the record has this replica's expression in another zone. */
  private @Nullable StoredZone storedZone(JobRecord record) {
    if (isScheduleOf(record)) {
      return null;
    } else if (lastZone == null || !lastZone.schedule.text().equals(record.schedule())) {
      lastZone = StoredZone.of(record.schedule(), schedule).orElse(null);
    }
    return lastZone;
  }

  /** Returns whether the record has this replica's schedule, in any zone. */
  boolean follows(JobRecord record) {
    return isScheduleOf(record) || storedZone(record) != null;
  }

  /** Returns this replica's schedule in the zone that applies to the record. */
  private JobSchedule times(JobRecord record) {
    StoredZone zone = storedZone(record);
    return zone == null ? schedule : zone.schedule;
  }

  /** On demand, replicas of two versions lead in turns, so each remembers its own plan. */
  void remember(@Nullable JobRecord record) {
    if (record == null || record.paused()) {
      ownNext = null;
    } else if (isScheduleOf(record)) {
      ownNext = record.nextDue();
    }
  }

  /** Returns whether the record has another version's plan, and this one's has lost no firing. */
  boolean isPlannedApart(JobRecord stored, JobRecord planned, JobTime now) {
    if (storedZone(stored) != null) {
      return isScheduleOf(planned);
    }
    return ownNext != null
        && !isScheduleOf(stored)
        && Objects.equals(planned.nextDue(), ownPlan(stored, ownNext, now));
  }

  private @Nullable Instant ownPlan(JobRecord record, Instant next, JobTime now) {
    return record.claim() == null ? next : first(record, next, now);
  }

  boolean isWarm(JobTime now) {
    return now.hasPassed(schedule.warmUp(), startNanos);
  }

  /**
   * A record has existed, or the firings so far were left to a leader without one. So a missing
   * record starts afresh.
   */
  void forgetDeclaration() {
    owesFromDeclaration = false;
  }

  /** J7: nothing is owed for the time before the record, unless the schedule says so. */
  JobRecord create(JobTime now) {
    JobRecord record = JobRecord.of(spec.id(), text);
    Instant from = now.wallAt(readiness.leadsSinceNanos());
    if (owesFromDeclaration && schedule instanceof Cron cron && cron.owedFrom().isBefore(from)) {
      from = cron.owedFrom();
    }
    return record.withPlan(text, first(record, from, now));
  }

  private @Nullable Instant first(JobRecord record, Instant from, JobTime now) {
    if (schedule instanceof Interval interval) {
      return record.claim() == null
          ? now.wallAt(startNanos).plusMillis(interval.initialDelay().toMillis())
          : interval.after(lastDue(record));
    }
    return times(record).after(later(from.minusMillis(1), lastDue(record)));
  }

  /**
   * Returns the record with this replica's schedule, and without the firings that will never run.
   */
  JobRecord update(JobRecord stored, JobTime now, Consumer<JobEvent> events) {
    JobRecord record = stored.run() == null ? enterOwnZone(stored, now, events) : stored;
    String followed = follows(record) ? record.schedule() : text;
    Instant next = record.nextDue();
    if (record.paused()) {
      return record.withPlan(followed, null);
    } else if (!follows(record) && ownNext != null) {
      next = ownPlan(record, ownNext, now);
    } else if (!follows(record)) {
      events.accept(new JobEvent.Rescheduled(record.schedule(), text));
      next = first(record, next != null && next.isBefore(now.wall()) ? next : now.wall(), now);
      if (!reportReplaced(record, next, now, events)) {
        reportUnstored(record, next, now, events);
      }
    } else if (next == null || isTooLate(record, next, now)) {
      next = first(record, now.wall(), now);
    } else {
      next = acrossClockChange(record, next, now);
    }
    Instant done = later(settled(now), lastDue(record));
    if (next != null && !next.isAfter(done)) {
      next = times(record).after(done);
    }
    if (next != null && schedule.isShared()) {
      next = dropUnwanted(times(record), next, now, events);
    }
    return record.withPlan(followed, next);
  }

  /**
   * J26: the record keeps its zone until its next firing is the next one in this replica's zone
   * too. So the change neither repeats nor loses a firing.
   */
  JobRecord enterOwnZone(JobRecord record, JobTime now, Consumer<JobEvent> events) {
    StoredZone zone = storedZone(record);
    Instant next = record.nextDue();
    if (zone == null || next == null || record.paused()) {
      return record;
    }
    Instant moved = zone.inOwnZone(next);
    Instant own = first(record.withPlan(text, null), now.wall(), now);
    if (!moved.equals(own)) {
      if (spec.firesOnDemand() || !moved.isBefore(next) || moved.isAfter(now.wall())) {
        return record;
      }
      // Its timer has passed that firing, and nothing else can fire it.
      reportReplaced(record, own, now, events);
    }
    events.accept(new JobEvent.Rescheduled(record.schedule(), text));
    return record.withPlan(text, own);
  }

  /** J25: a leader of version 1.1 plans a repeated time again, and passes over a skipped one. */
  private @Nullable Instant acrossClockChange(JobRecord record, Instant next, JobTime now) {
    ZonedCron zoned = times(record).zoned().orElse(null);
    ZoneOffsetTransition change = zoned == null ? null : zoned.changeNear(now.wall()).orElse(null);
    if (zoned == null || change == null) {
      return next;
    } else if (zoned.changeUnderWay(next).isPresent() && !zoned.isDueAt(next)) {
      return first(record, next.minus(change.getDuration().abs()), now);
    }
    Instant soon = change.isGap() ? first(record, now.wall(), now) : null;
    return soon != null && soon.isBefore(next) && zoned.changeUnderWay(soon).isPresent()
        ? soon
        : next;
  }

  /**
   * A new schedule loses a firing of the old one if that was owed, or if it has moved into the
   * past: the nearest new due time is an earlier one that never ran. Returns whether it did.
   */
  private boolean reportReplaced(
      JobRecord record, @Nullable Instant next, JobTime now, Consumer<JobEvent> events) {
    Instant replaced = record.nextDue();
    if (!schedule.isShared()
        || replaced == null
        || next == null
        || !next.isAfter(later(replaced, now.wall()))) {
      return false;
    }
    Instant moved =
        schedule.after(later(lastDue(record), replaced.minus(Duration.between(replaced, next))));
    if (replaced.isBefore(now.wall()) || (moved != null && moved.isBefore(next))) {
      events.accept(
          new JobEvent.Missed(
              replaced, replaced, 1, "its new schedule does not fire before " + next));
      return true;
    }
    return false;
  }

  /** A job in code may have been due by its new schedule while no leader could store that. */
  private void reportUnstored(
      JobRecord record, @Nullable Instant next, JobTime now, Consumer<JobEvent> events) {
    if (!(schedule instanceof Cron cron) || !cron.owedFrom().isBefore(now.wall())) {
      return;
    }
    Instant limit = next != null && !next.isAfter(now.wall()) ? next.minusMillis(1) : now.wall();
    Instant first = first(record, cron.owedFrom(), now);
    if (first != null && !first.isAfter(limit)) {
      Instant last = schedule.latest(first, limit);
      events.accept(
          new JobEvent.Missed(
              first,
              last,
              count(schedule, first, last),
              "no leader had stored its new schedule yet"));
    }
  }

  /** Finds a plan that a wrong clock has made, or a longer initial delay than the present one. */
  private boolean isTooLate(JobRecord record, Instant next, JobTime now) {
    if (!schedule.isShared() && record.claim() != null) {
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

  private @Nullable Instant dropUnwanted(
      JobSchedule times, Instant first, JobTime now, Consumer<JobEvent> events) {
    Instant next = first;
    if (!first.isAfter(unmarkedUntil(now))) {
      Instant last = times.latest(first, unmarkedUntil(now));
      events.accept(new JobEvent.LeftToUnmarked(first, last));
      next = times.after(last);
    }
    // A framework that cannot fire on demand may be about to fire by itself.
    Instant limit = spec.firesOnDemand() ? now.wall() : now.wall().minus(ON_TIME);
    if (next == null || next.isAfter(limit)) {
      return next;
    }
    Instant last = times.latest(next, limit);
    if (spec.firesOnDemand() ? isInWindow(last, now) : readiness.hasLedSince(last, now)) {
      return next;
    }
    events.accept(new JobEvent.Missed(next, last, count(times, next, last), TOO_LATE));
    return times.after(last);
  }

  /** A firing does not age while it only waits for a thread of the leader. */
  private boolean isInWindow(Instant due, JobTime now) {
    Duration age = readiness.downtimeSince(due, now);
    return age.compareTo(spec.catchUp()) <= 0
        || (readiness.hasLedSince(due, now) && age.compareTo(ON_TIME) < 0);
  }

  private static int count(JobSchedule times, Instant first, Instant last) {
    int count = 0;
    for (Instant due = first;
        due != null && !due.isAfter(last) && count < MOST_COUNTED;
        due = times.after(due)) {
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

    Instant next = record.nextDue();
    Instant fired = request.due;
    Instant unplanned = later(now.wall(), lastDue(record).plusMillis(1));
    if (times(record) instanceof Cron cron) {
      // A timer counts on the monotonic clock, and may fire before the wall clock says so.
      Instant limit = fired == null ? now.wall() : later(fired, now.wall());
      if (next != null && !next.isAfter(limit)) {
        return cron.latest(next, limit);
      }
    } else if (schedule instanceof Interval interval) {
      if (interval.isFrequent() ? fired != null : isDue(interval, record, unchanged, now)) {
        return next == null || interval.isFrequent() ? now.wall() : dueOf(interval, next, now);
      }
    } else if (schedule instanceof Stated) {
      Instant done = later(lastDue(record), later(settled(now), unmarkedUntil(now)));
      return fired != null && fired.isAfter(done) && isInWindow(fired, now) ? fired : null;
    } else if (fired != null) {
      return unplanned;
    }
    boolean owesFirstRun = spec.runsOnLeadership() && !readiness.hasRun() && isWarm(now);
    return record.runRequested() || owesFirstRun ? unplanned : null;
  }

  /** J8: downtime moves a fixed rate, and waiting for a thread does not. */
  private Instant dueOf(Interval interval, Instant next, JobTime now) {
    Duration lateness =
        interval.countsFromEnd()
            ? Duration.between(next, now.wall())
            : readiness.downtimeSince(next, now);
    return !next.isAfter(now.wall()) && lateness.compareTo(ON_TIME.plus(interval.maxDelay())) < 0
        ? interval.latest(next, now.wall())
        : now.wall();
  }

  /** An interval also passes on the monotonic clock, so a wrong wall clock cannot stop the job. */
  private boolean isDue(Interval interval, JobRecord record, Duration unchanged, JobTime now) {
    Instant next = record.nextDue();
    boolean hasWaited = record.claim() != null && unchanged.compareTo(interval.period()) >= 0;
    return isWarm(now) && (hasWaited || (next != null && !next.isAfter(now.wall())));
  }

  /** Returns the record with the firing that follows a claim. A stored schedule of others stays. */
  JobRecord planAfter(JobRecord record, Instant due, @Nullable Instant stated) {
    return follows(record)
        ? record.withPlan(
            record.schedule(), schedule instanceof Stated ? stated : times(record).after(due))
        : record;
  }

  /**
   * J7: the firings that a punctual run would have covered are not owed. So a catch-up that ends
   * just after the next due time does not cost that firing, and neither does a run that an operator
   * has requested.
   */
  JobRecord planAfterRun(
      JobRecord record, Duration duration, Instant ended, Consumer<JobEvent> events) {
    if (schedule instanceof Interval interval) {
      return interval.countsFromEnd() ? planAfter(record, ended, null) : record;
    }
    Instant due = lastDue(record);
    Instant covered = due.plus(duration);
    Instant next = record.nextDue();
    if (next == null || next.isAfter(covered) || spec.mayOverlap() || !isScheduled(record)) {
      return record;
    }
    Instant last = times(record).latest(next, covered);
    events.accept(new JobEvent.Skipped(next, last, count(times(record), next, last), due));
    return planAfter(record, covered, null);
  }

  /** Returns whether the claimed firing is one of this schedule. */
  private boolean isScheduled(JobRecord record) {
    Instant firing = times(record).after(lastDue(record).minusMillis(1));
    return follows(record) && (firing == null || firing.equals(lastDue(record)));
  }

  static Instant lastDue(JobRecord record) {
    return record.claim() == null ? Instant.MIN : record.claim().due();
  }

  static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}

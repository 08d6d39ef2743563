package io.election.tasks.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides the firings of a job by its own timer (rules J1 to J3, J25). A part of {@link
 * JobMachine}.
 */
final class UnrecordedPolicy {

  /** Clocks that are synchronized differ by less. */
  private static final Duration USUAL_SKEW = Duration.ofMillis(500);

  private final JobSchedule schedule;
  private final Duration hold;
  private final Consumer<JobEvent> events;
  private final CronJob cron;
  private final IntervalJob interval;
  private final TimerCorrection correction;

  /** The firings that were left to another leader, which would still hold its lease for them. */
  private final Deque<Instant> leftToOther = new ArrayDeque<>();

  /** A firing that the timer has left out, and that is to run here. */
  private @Nullable Instant owed;

  private boolean leads;
  private long heldUntilNanos;

  UnrecordedPolicy(
      JobSchedule schedule,
      boolean overlaps,
      JobSettings settings,
      Consumer<JobEvent> events,
      JobTime start) {
    this.schedule = schedule;
    this.hold = settings.reservation();
    this.events = events;
    this.cron = new CronJob(TimeUnit.NANOSECONDS.convert(settings.maxClockSkew()), start.nanos());
    this.interval = new IntervalJob(overlaps);
    this.correction = new TimerCorrection(schedule, start);
    this.heldUntilNanos = start.nanos();
  }

  void observe(long token, boolean otherLeads, JobTime now) {
    leads = token != CronJob.NO_TOKEN;
    cron.observe(token, otherLeads, now.nanos());
    if (owed != null && !leads) {
      lose(owed);
      owed = null;
    }
    while (!leftToOther.isEmpty()
        && leftToOther.element().plus(hold).minus(USUAL_SKEW).isBefore(now.wall())) {
      leftToOther.remove();
    }
    if (leads && !leftToOther.isEmpty()) {
      // J3: a leader that stops cannot report the firings of its drain, so its successor does.
      events.accept(
          new JobEvent.Missed(
              leftToOther.getFirst(),
              leftToOther.getLast(),
              leftToOther.size(),
              "the leader changed right afterwards, and the job has no record; only a leader that then crashed can have run it"));
      leftToOther.clear();
    }
  }

  /** Returns whether a firing of the timer runs. */
  boolean fire(Instant due, boolean otherLeads, JobTime now) {
    if (schedule.countsFromStart()) {
      return interval.fire(leads);
    } else if (due.equals(owed)) {
      owed = null;
      return true;
    }
    return correction.admits(due, now) && decide(due, otherLeads, now);
  }

  /** Returns whether the firing that has revealed the job runs. */
  boolean fireFirst(Instant due, JobTime now) {
    return correction.admits(due, now) && leads;
  }

  /** Notes a firing of the timer that the application skips. */
  void skip(Instant due, JobTime now) {
    correction.admits(due, now);
  }

  /** J25: decides a firing that the timer has left out. */
  void correctTimer(boolean isBlocked, boolean otherLeads, JobTime now) {
    Instant due = correction.leftOut(isBlocked, now).orElse(null);
    if (due != null && decide(due, otherLeads, now)) {
      owed = due;
    }
  }

  @Nullable Instant expected() {
    return correction.expected();
  }

  Optional<Instant> takeLeftOut() {
    Optional<Instant> due = Optional.ofNullable(owed);
    owed = null;
    return due;
  }

  private boolean decide(Instant due, boolean otherLeads, JobTime now) {
    long lateNanos = Math.max(0, Duration.between(due, now.wall()).toNanos());
    switch (cron.fire(now.nanos() - lateNanos, now.nanos())) {
      case CronJob.Decision.Run(long holdNanos) -> {
        heldUntilNanos = now.nanos() + holdNanos;
        return true;
      }
      case CronJob.Decision.Miss miss ->
          events.accept(new JobEvent.MissedUnrecorded(due, cron.missed(), miss.warns()));
      case CronJob.Decision.Skip _ -> {
        if (schedule.isShared() && (otherLeads || leads)) {
          leftToOther.add(due);
        }
      }
    }
    return false;
  }

  /** A firing of this leader did not begin, and no record remembers it. */
  void lose(Instant due) {
    if (schedule.countsFromStart()) {
      interval.oweAgain();
    } else {
      events.accept(
          new JobEvent.Missed(
              due, due, 1, "it could not begin then, and no record lets it catch up"));
    }
  }

  boolean wantsFiring() {
    return leads && (owed != null || interval.isOwed());
  }

  boolean catchUp(long untilNextNanos) {
    return interval.catchUp(leads, untilNextNanos);
  }

  void end(JobRequest request) {
    if (request.origin == JobRequest.Origin.CATCH_UP) {
      interval.caughtUp();
    }
  }

  /** J2: returns for how much longer a hand-over waits. */
  long holdNanos(JobTime now) {
    return heldUntilNanos - now.nanos();
  }
}

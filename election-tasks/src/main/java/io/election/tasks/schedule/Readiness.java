package io.election.tasks.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Remembers when this replica could have claimed a firing: it led, and the store answered. A firing
 * that waits during such a time only lacks a thread, and so does not age (rules J6, J8). On demand,
 * a replica that may ask for the name counts as leading.
 */
final class Readiness {

  /** Forgetting a period only makes a firing older. */
  private static final int MOST_PERIODS = 32;

  private record Period(long fromNanos, long toNanos) {}

  private final Deque<Period> periods = new ArrayDeque<>();
  private boolean wasReady;
  private boolean hasRun;
  private long leadsSinceNanos;
  private long readySinceNanos;

  Readiness(JobTime start) {
    leadsSinceNanos = start.nanos();
    readySinceNanos = start.nanos();
  }

  void leadershipChanged(JobTime now) {
    hasRun = false;
    granted(now);
    interrupted(now);
  }

  /** On demand, a grant only makes the known record old. */
  void granted(JobTime now) {
    leadsSinceNanos = now.nanos();
  }

  void interrupted(JobTime now) {
    readySinceNanos = now.nanos();
    wasReady = false;
  }

  void observe(boolean isReady, JobTime now) {
    if (isReady) {
      Period present =
          new Period(wasReady ? periods.getLast().fromNanos() : now.nanos(), now.nanos());
      if (wasReady) {
        periods.removeLast();
      } else if (periods.size() == MOST_PERIODS) {
        periods.removeFirst();
      }
      periods.add(present);
    }
    wasReady = isReady;
  }

  void runBegins() {
    hasRun = true;
  }

  /** Returns whether a run has begun in this leadership. */
  boolean hasRun() {
    return hasRun;
  }

  long leadsSinceNanos() {
    return leadsSinceNanos;
  }

  boolean hasLedSince(Instant due, JobTime now) {
    return !now.wallAt(readySinceNanos).isAfter(due);
  }

  /** Returns for how much of the time since a firing was due this replica was not ready. */
  Duration downtimeSince(Instant due, JobTime now) {
    Duration downtime = Duration.between(due, now.wall());
    for (Period period : periods) {
      Instant from = FiringPlan.later(due, now.wallAt(period.fromNanos()));
      downtime =
          downtime.minus(
              Duration.between(from, FiringPlan.later(from, now.wallAt(period.toNanos()))));
    }
    return downtime;
  }
}

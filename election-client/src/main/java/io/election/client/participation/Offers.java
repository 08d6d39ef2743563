package io.election.client.participation;

import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.GivesWay.Obstacle;

/**
 * Decides when a leader that cannot do its work offers its name to others (rule K16). Each cause
 * has its own pauses.
 */
final class Offers {

  static final int LEASES_IN_FIRST_PAUSE = 6;
  private static final long LONGEST_NANOS = GivesWay.LONGEST_PAUSE.toNanos();

  private long pauseNanos;

  /** Outlasts a recovery, since leading may itself be what makes each replica fail. */
  private long nextNanos = Long.MIN_VALUE;

  private long repeatNanos = Long.MIN_VALUE;

  /** Returns whether an offer is due, and counts it if so. */
  boolean make(long leaseNanos, long now) {
    if (now < dueNanos()) {
      return false;
    }
    boolean isRepeat = now < nextNanos + 2 * LONGEST_NANOS;
    pauseNanos =
        Math.max(
            LEASES_IN_FIRST_PAUSE * leaseNanos,
            isRepeat ? Math.min(LONGEST_NANOS, 2 * pauseNanos) : 0);
    nextNanos = now + pauseNanos;
    return true;
  }

  /** The client has got the name although it campaigned last, so no other can do the work now. */
  void declined(Obstacle obstacle, long leaseNanos, long now) {
    long shortestNanos =
        Math.max(LEASES_IN_FIRST_PAUSE * leaseNanos, obstacle.shortestPause().toNanos());
    repeatNanos = now + Math.max(pauseNanos, shortestNanos);
  }

  long dueNanos() {
    return Math.max(nextNanos, repeatNanos);
  }

  void recovered() {
    repeatNanos = Long.MIN_VALUE;
  }
}

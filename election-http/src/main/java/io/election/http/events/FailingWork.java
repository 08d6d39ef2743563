package io.election.http.events;

import java.time.Duration;

/**
 * Decides when a node gives leadership away because the program beside it keeps failing (rule R5).
 * The pauses are those of rule K16. Safe for use by any thread.
 */
final class FailingWork {

  static final int FAILURES_IN_A_ROW = 3;

  /** A program that fails later has come up, so another machine is unlikely to do better. */
  static final Duration QUICK = Duration.ofSeconds(30);

  private static final int LEASES_IN_FIRST_PAUSE = 6;
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(10).toNanos();

  private int failures;
  private long pauseNanos;
  private long nextNanos = Long.MIN_VALUE;

  /** The program has succeeded, was asked to stop, or never began. The pause stays. */
  synchronized void ended() {
    failures = 0;
  }

  /** The program has failed after running so long. Returns whether to hand over now. */
  synchronized boolean failed(Duration after, long leaseNanos, long nowNanos) {
    failures = after.compareTo(QUICK) < 0 ? Math.min(failures + 1, FAILURES_IN_A_ROW) : 0;
    if (failures < FAILURES_IN_A_ROW || nowNanos < nextNanos) {
      return false;
    }
    boolean isRepeat = nowNanos < nextNanos + 2 * LONGEST_PAUSE_NANOS;
    pauseNanos =
        Math.max(
            LEASES_IN_FIRST_PAUSE * leaseNanos,
            isRepeat ? Math.min(LONGEST_PAUSE_NANOS, 2 * pauseNanos) : 0);
    nextNanos = nowNanos + pauseNanos;
    failures = 0;
    return true;
  }
}

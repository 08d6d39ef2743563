package io.election.tasks.internal.calls;

import java.util.concurrent.TimeUnit;

/**
 * Makes a replica leave a name to the others for a moment, after it has used the name for a while
 * (rule O9). The time for which the name was free counts, so a loop of calls rests too.
 */
final class Turns {
  /** A call that waits on another replica looks at the name once in this time. */
  static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** A turn ends within the wait of a call elsewhere that can be skipped. */
  private static final int RESTS_IN_TURN = 3;

  /** Each grant reads the records of all jobs of the name again. */
  private static final long TURN_OF_JOBS_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final long fullRestNanos;
  private boolean isInTurn;
  private long usedNanos;
  private long notedNanos;
  private long restsUntilNanos;

  /** Short turns of calls, and their rests, last a fifth of the usual ones. */
  Turns(long now, boolean areShort) {
    fullRestNanos = areShort ? REST_NANOS / 5 : REST_NANOS;
    notedNanos = now;
    restsUntilNanos = now;
  }

  /** Takes the state of the lock, and returns whether the replica asks for the name. */
  boolean asks(boolean isNeeded, boolean isWorking, boolean hasCalls, long now) {
    long passed = now - notedNanos;
    notedNanos = now;
    usedNanos = isInTurn ? usedNanos + passed : Math.max(0, usedNanos - RESTS_IN_TURN * passed);
    long turn = hasCalls ? RESTS_IN_TURN * fullRestNanos : TURN_OF_JOBS_NANOS;
    if (isInTurn && !isWorking && usedNanos >= turn) {
      isInTurn = false;
      usedNanos = 0;
      // A slow poll must not miss the rest after a long turn of runs.
      restsUntilNanos = now + (hasCalls ? fullRestNanos : REST_NANOS);
    }
    isInTurn = isWorking || (isInTurn && isNeeded);
    if (!isInTurn) {
      usedNanos = Math.min(usedNanos, RESTS_IN_TURN * fullRestNanos);
    }
    return isNeeded && (isWorking || restNanos(now) == 0);
  }

  /** Returns for how much longer the replica rests. */
  long restNanos(long now) {
    return Math.max(0, restsUntilNanos - now);
  }

  /** Returns whether it remembers nothing that would shorten the next turn. */
  boolean isIdle(long now) {
    return !isInTurn && usedNanos == 0 && restNanos(now) == 0;
  }
}

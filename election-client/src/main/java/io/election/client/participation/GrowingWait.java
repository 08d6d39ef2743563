package io.election.client.participation;

/** A wait that doubles at each of up to four repeats. A long time without a repeat resets it. */
public final class GrowingWait {

  private static final int LARGEST_FACTOR = 16;

  private long untilNanos = Long.MIN_VALUE;
  private int factor;

  /** Creates a wait that has not begun. */
  public GrowingWait() {}

  /** Begins the next wait, and returns its end. */
  public long begin(long firstNanos, long now) {
    boolean isRepeat = now < untilNanos + LARGEST_FACTOR * firstNanos;
    factor = isRepeat ? Math.min(LARGEST_FACTOR, 2 * factor) : 1;
    untilNanos = now + factor * firstNanos;
    return untilNanos;
  }

  /** Whether a wait has begun and not ended. */
  public boolean lasts(long now) {
    return now < untilNanos;
  }

  /** Ends the wait early. The next one still counts as a repeat. */
  public void end(long now) {
    untilNanos = Math.min(untilNanos, now);
  }
}

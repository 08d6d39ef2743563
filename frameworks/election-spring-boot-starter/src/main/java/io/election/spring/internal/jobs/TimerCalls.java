package io.election.spring.internal.jobs;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tells the ticks of an interval's timer from the further calls that the application's scheduler
 * makes for one tick (rule J24). A tick is never early. Safe for use by any thread.
 */
final class TimerCalls {

  /** What one call of the task is. */
  enum Kind {
    TICK,
    FURTHER,
    /** The timer is behind, so the call may be either. */
    EITHER
  }

  /** Keeps the sums of nanoseconds in their range. */
  private static final long LONGEST = Long.MAX_VALUE / 4;

  /** A scheduler may round its delays down. */
  private static final long SLACK = TimeUnit.MILLISECONDS.toNanos(2);

  private final long period;
  private final boolean countsFromEnd;

  // Guarded by this.
  private long nextTick;
  private long lastEnd;
  private int active;
  private boolean hasTicked;
  private boolean repeats;

  TimerCalls(Duration delay, Duration period, boolean countsFromEnd, long nowNanos) {
    this.period = bounded(period);
    this.countsFromEnd = countsFromEnd;
    this.nextTick = nowNanos + bounded(delay);
  }

  private static long bounded(Duration time) {
    return Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(time), LONGEST));
  }

  /** A call begins. {@link #end} has to follow. */
  synchronized Kind begin(long nowNanos) {
    boolean isBeside = active++ > 0;
    boolean isEarly =
        countsFromEnd
            ? isBeside || nowNanos - lastEnd < period / 2 - SLACK
            : nextTick - nowNanos > period / 10 + SLACK;
    if (hasTicked && isEarly) {
      repeats = true;
      return Kind.FURTHER;
    }
    hasTicked = true;
    // The scheduler's own clock decides when the first tick comes.
    nextTick = (nextTick - nowNanos > 0 ? nowNanos : nextTick) + period;
    return repeats && !countsFromEnd && nowNanos - lastEnd < period / 10 ? Kind.EITHER : Kind.TICK;
  }

  synchronized void end(long nowNanos) {
    active--;
    lastEnd = nowNanos;
  }
}

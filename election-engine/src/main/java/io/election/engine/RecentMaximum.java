package io.election.engine;

import java.time.Duration;

/** The longest of some durations. It counts in full for two minutes, and then halves every ten. */
final class RecentMaximum {

  private static final long IN_FULL_NANOS = Duration.ofMinutes(2).toNanos();
  private static final double HALF_LIFE_NANOS = Duration.ofMinutes(10).toNanos();

  private long peakNanos;
  private long peakAtNanos;

  void add(long nanos, long nowNanos) {
    if (nanos >= at(nowNanos)) {
      peakNanos = nanos;
      peakAtNanos = nowNanos;
    }
  }

  long at(long nowNanos) {
    long fading = Math.max(0, nowNanos - peakAtNanos - IN_FULL_NANOS);
    return (long) (peakNanos * StrictMath.pow(0.5, fading / HALF_LIFE_NANOS));
  }
}

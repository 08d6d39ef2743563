package io.election.engine;

import java.time.Duration;

/** A length that follows what is needed: up at once, down late and slowly (rule A2). */
final class PromiseLength {

  private static final long QUIET_NANOS = Duration.ofMinutes(2).toNanos();
  private static final double LEFT_AFTER_A_SECOND = 0.95;

  private final long floorNanos;
  private final long ceilingNanos;
  private long nanos;
  private long fallsFromNanos = View.NEVER;

  PromiseLength(long floorNanos, long ceilingNanos) {
    this.floorNanos = floorNanos;
    this.ceilingNanos = ceilingNanos;
    this.nanos = floorNanos;
  }

  long nanos() {
    return nanos;
  }

  long bounded(long wantedNanos) {
    return Math.max(floorNanos, Math.min(wantedNanos, ceilingNanos));
  }

  void follow(long neededNanos, long nowNanos) {
    long wanted = bounded(neededNanos);
    if (wanted > nanos) {
      raiseTo(wanted, nowNanos);
    } else if (nowNanos > fallsFromNanos) {
      double seconds = (nowNanos - fallsFromNanos) / 1e9;
      nanos = Math.max(wanted, (long) (nanos * StrictMath.pow(LEFT_AFTER_A_SECOND, seconds)));
      fallsFromNanos = nowNanos;
    }
  }

  /** It is at least this for two minutes. */
  void raiseTo(long leastNanos, long nowNanos) {
    nanos = Math.max(nanos, bounded(leastNanos));
    keepUntil(nowNanos + QUIET_NANOS);
  }

  void keepUntil(long untilNanos) {
    fallsFromNanos = Math.max(fallsFromNanos, untilNanos);
  }
}

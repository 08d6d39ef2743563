package io.election.engine;

import io.election.api.transport.HeartbeatRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How late heartbeats have come to this node, and how late it has woken up itself (rule A1). */
final class Delays {

  /**
   * For so long a new leader runs code that is not compiled yet, which says nothing about later.
   */
  private static final long WARM_UP_NANOS = Duration.ofSeconds(30).toNanos();

  private final RecentMaximum stall = new RecentMaximum();

  /** The part of a gap beyond the interval, since the interval changes. */
  private final RecentMaximum lateness = new RecentMaximum();

  private long warmAtNanos = Long.MAX_VALUE;
  private long heardAtNanos;

  void leaderChanged(long nowNanos) {
    warmAtNanos = nowNanos + WARM_UP_NANOS;
  }

  boolean isWarmAt(long nowNanos) {
    return nowNanos >= warmAtNanos;
  }

  /**
   * @param before the heartbeat before this one; null if there was none, or this node has led since
   * @return how long a promise this node should be asked for
   */
  long heard(@Nullable HeartbeatRequest before, HeartbeatRequest heartbeat, long nowNanos) {
    if (before == null || before.term() != heartbeat.term()) {
      leaderChanged(nowNanos);
    } else {
      long lateNanos = nowNanos - heardAtNanos - before.promise().intervalNanos();
      add(lateness, lateNanos, before.promise().lengthNanos(), nowNanos);
    }
    heardAtNanos = nowNanos;
    long gap = heartbeat.promise().intervalNanos() + lateness.at(nowNanos);
    return gap * 3 / 2 + stallNanos(nowNanos);
  }

  void stalled(long lateNanos, long promiseNanos, long nowNanos) {
    add(stall, lateNanos, promiseNanos, nowNanos);
  }

  long stallNanos(long nowNanos) {
    return stall.at(nowNanos);
  }

  /** An outage of an hour says no more than that the promise was too short. */
  private void add(RecentMaximum maximum, long lateNanos, long promiseNanos, long nowNanos) {
    if (isWarmAt(nowNanos)) {
      maximum.add(Math.min(lateNanos, promiseNanos), nowNanos);
    }
  }
}

package io.election.engine.named;

/**
 * The wait of a new leader, in which holders reassert their names and nothing is granted (rule
 * N13). It also protects the leases that the leader extends without knowing their names (rules N26,
 * N27).
 */
final class GracePeriod {

  /** The wait blocks all grants, so it grows by at most this many of the longest ttls. */
  static final int SPARE_TTLS = 3;

  /** All leases of earlier leaders have expired by then. */
  private final long earliestEndNanos;

  private final long latestEndNanos;
  private long endNanos;

  /** The sum over all sessions. An ended one still counts, since its client may not know. */
  private long pendingNames;

  /**
   * Creates a wait that ends at this time, or up to {@code spareNanos} later if names are pending.
   */
  GracePeriod(long endNanos, long spareNanos) {
    this.earliestEndNanos = endNanos;
    this.latestEndNanos = endNanos + spareNanos;
    this.endNanos = endNanos;
  }

  long endNanos() {
    return endNanos;
  }

  /** Notes that a new session is going to reassert so many names. */
  void expect(Session session, int names) {
    session.pendingNames = names;
    pendingNames += names;
  }

  /**
   * N26: promises that none of the session's pending names is granted for a while. Later leaders
   * keep the promise too, because they wait for at least the session's ttl (rule N4).
   *
   * @return the length of the promise in nanoseconds; 0 if there is none
   */
  long promise(Session session, long nowNanos) {
    if (session.pendingNames == 0 || nowNanos >= endNanos) {
      return 0;
    }
    long untilNanos = Math.min(session.endNanos(), latestEndNanos);
    endNanos = Math.max(endNanos, untilNanos);
    return untilNanos - nowNanos;
  }

  /** N27: the session protects a reasserted name, so that name no longer needs the wait. */
  void reasserted(Session session) {
    if (session.pendingNames > 0) {
      session.pendingNames--;
      pendingNames--;
    }
    if (pendingNames == 0) {
      endNanos = earliestEndNanos;
    }
  }
}

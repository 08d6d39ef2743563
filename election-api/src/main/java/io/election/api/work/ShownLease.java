package io.election.api.work;

/**
 * A summary of the leases that a node has shown in one term. Instants are nanoseconds of the node's
 * uptime.
 *
 * @param term the latest term in which a lease was shown; 0 if none was
 * @param endNanos the latest end of those leases
 * @param longestNanos the most time that one of them had left when it was shown
 */
public record ShownLease(long term, long endNanos, long longestNanos) {

  /** No lease was shown. */
  public static final ShownLease NONE = new ShownLease(0, 0, 0);

  /** One answer of a node; a node that does not lead has no lease remaining. */
  public static ShownLease of(long term, long nowNanos, long remainingNanos) {
    return remainingNanos > 0
        ? new ShownLease(term, nowNanos + remainingNanos, remainingNanos)
        : NONE;
  }

  /** The summary of both, or the one of the later term. */
  public ShownLease and(ShownLease other) {
    if (other.term != term) {
      return other.term > term ? other : this;
    }
    return new ShownLease(
        term, Math.max(endNanos, other.endNanos), Math.max(longestNanos, other.longestNanos));
  }
}

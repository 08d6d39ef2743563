package io.election.engine;

/**
 * As what a leader may decide about named elections.
 *
 * @param birth by which its cluster is told from all others
 * @param term in which it was elected
 * @param sinceNanos when it first had a lease
 * @param untilNanos when its lease is over; what it decides later counts for nothing (rule N1)
 * @param inheritedLeaseCapMillis the longest lease that a client may have from an earlier leader
 *     (rule N13)
 * @param leaseCapMillis the longest that every later leader will know of, and so the longest that
 *     may be given (rule N4)
 * @param workLeaseMillis the lease that work in another process wants, or 0 (rule A4)
 */
public record Mandate(
    long birth,
    long term,
    long sinceNanos,
    long untilNanos,
    long inheritedLeaseCapMillis,
    long leaseCapMillis,
    long workLeaseMillis) {

  /** The mandate of a leader without work in another process. */
  public Mandate(
      long birth,
      long term,
      long sinceNanos,
      long untilNanos,
      long inheritedMillis,
      long capMillis) {
    this(birth, term, sinceNanos, untilNanos, inheritedMillis, capMillis, 0);
  }
}

package io.election.client.participation;

/** Decides when a client gives up a name that it cannot renew in time (rule K15). */
final class LateRenewals {

  private static final int MOST = 3;
  private static final int LEASES_TO_FORGET = 3;
  private static final int LEASES_TO_KEEP = 6;

  /** Keeps a lone client from giving its name up all the time. */
  private final GrowingWait keeping = new GrowingWait();

  private int count;
  private long forgetAtNanos = Long.MIN_VALUE;

  /** Counts a late renewal, and returns whether to give the name up now. */
  boolean add(long leaseNanos, long now) {
    count = now < forgetAtNanos ? count + 1 : 1;
    forgetAtNanos = now + LEASES_TO_FORGET * leaseNanos;
    if (count < MOST || keeping.lasts(now)) {
      return false;
    }
    keeping.begin(LEASES_TO_KEEP * leaseNanos, now);
    return true;
  }
}

package io.election.api.work;

/**
 * Decides when work in another process has stopped: when it says so, or when the last lease that it
 * could have read has run out (rule R1). Silence and a closed connection prove nothing, since the
 * work can read the lease on other connections.
 *
 * <p>It reads no clock. Instants are nanoseconds of the node's uptime. Safe for use by any thread.
 */
public final class RemoteWork {

  private final long term;
  private final double maxClockDrift;
  private ShownLease shown = ShownLease.NONE;
  private boolean acknowledged;
  private boolean disconnected;
  private boolean standsForOthers;

  /**
   * @param term the leadership in which the work was told to start
   * @param maxClockDrift the largest relative error between the node's clock and the work's
   */
  public RemoteWork(long term, double maxClockDrift) {
    this.term = term;
    this.maxClockDrift = maxClockDrift;
  }

  /** The node has shown these leases to anybody, by any route. */
  public synchronized void observe(ShownLease leases) {
    if (leases.term() == term) {
      shown = shown.and(leases);
    }
  }

  /** The work says that it has stopped. */
  public synchronized void acknowledge() {
    acknowledged = true;
  }

  /** The connection to the work is closed. */
  public synchronized void disconnect() {
    disconnected = true;
  }

  /**
   * Takes over the wait for other disconnected work, so that closed connections need bounded
   * memory. From then on only the end of the lease counts.
   *
   * @return whether the other one may be forgotten
   */
  public synchronized boolean standFor(RemoteWork other) {
    boolean stands = other != this && other.term == term && disconnected && !isAcknowledged();
    standsForOthers |= stands;
    return stands;
  }

  /** Whether all the work that this stands for has said that it has stopped. */
  public synchronized boolean isAcknowledged() {
    return acknowledged && !standsForOthers;
  }

  /** The length of the lease that was really granted; 0 before one was shown. */
  public synchronized long leaseNanos() {
    return shown.longestNanos();
  }

  /**
   * How long the work is given if it is told to stop now. A hand-over gives it half a lease, which
   * leaves the other half for its acknowledgement.
   *
   * @param leads whether the node still shows a lease in this term
   */
  public synchronized long nanosToStopIn(long nowNanos, boolean leads) {
    long left = shown.term() == term ? Math.max(0, shown.endNanos() - nowNanos) : 0;
    return leads ? left : Math.min(left, shown.longestNanos() / 2);
  }

  /** How long the work may still be running, unless more is observed; 0 if it has stopped. */
  public synchronized long nanosUntilStopped(long nowNanos) {
    if (isAcknowledged() || shown.term() != term) {
      return 0;
    }
    // The work measures the lease by its own clock, which may be slower.
    long drift = (long) Math.ceil(shown.longestNanos() * maxClockDrift / (1 - maxClockDrift));
    return Math.max(0, shown.endNanos() + drift - nowNanos);
  }
}

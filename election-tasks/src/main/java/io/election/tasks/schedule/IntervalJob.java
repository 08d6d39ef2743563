package io.election.tasks.schedule;

/**
 * One replica's decisions about a job that fires at the start and then at a fixed interval. A
 * replica rarely leads at its start, so it catches up on a skipped first firing (rule J1).
 */
public final class IntervalJob {

  private final boolean mayOverlap;
  private boolean hasFired;
  private boolean isOwed;
  private boolean isCatchingUp;
  private boolean isNextFiringEarly;

  /**
   * @param mayOverlap whether a run may begin while an earlier one goes on
   */
  public IntervalJob(boolean mayOverlap) {
    this.mayOverlap = mayOverlap;
  }

  /**
   * The scheduler fires the job.
   *
   * @return whether it runs
   */
  public synchronized boolean fire(boolean leads) {
    isOwed = !hasFired && !leads;
    hasFired = true;
    // The first firing after a catch-up comes less than an interval later. The job may not expect
    // to overlap so soon.
    boolean collides = isCatchingUp && (isNextFiringEarly || !mayOverlap);
    isNextFiringEarly = false;
    return leads && !collides;
  }

  /** Whether the first firing was skipped, and neither a run nor another firing has followed. */
  public synchronized boolean isOwed() {
    return isOwed;
  }

  /**
   * Decides whether the skipped first firing runs now. If so, {@link #caughtUp} has to follow.
   *
   * @param untilNextNanos how long it is until the next firing; zero or less if that is due
   */
  public synchronized boolean catchUp(boolean leads, long untilNextNanos) {
    if (!isOwed || !leads || untilNextNanos <= 0) {
      return false;
    }
    isOwed = false;
    isCatchingUp = true;
    isNextFiringEarly = true;
    return true;
  }

  /** The run that {@link #catchUp} began has ended, in whatever way. */
  public synchronized void caughtUp() {
    isCatchingUp = false;
  }

  /** A firing that was allowed could not be claimed, so it is owed like a skipped first one. */
  public synchronized void oweAgain() {
    isOwed = true;
  }
}

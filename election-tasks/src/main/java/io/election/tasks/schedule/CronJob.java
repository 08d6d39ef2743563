package io.election.tasks.schedule;

/**
 * One replica's decisions about a job that is due at times of day, which each replica reads from
 * its own wall clock (rules J2, J3). All times here are nanoseconds of a monotonic clock.
 *
 * <p>A replica runs a firing only if it has led since the firing was due, and then keeps the lease
 * for the largest clock skew. So a successor begins to lead after the firing was due by its own
 * clock, and skips it, however late its scheduler is.
 */
public final class CronJob {

  /** Stands for the token of a replica that does not lead. */
  public static final long NO_TOKEN = 0;

  /** For so long after its start, a replica that knows no leader may just not have heard of it. */
  static final long SETTLING_NANOS = 5_000_000_000L;

  private static final long BETWEEN_WARNINGS_NANOS = 60_000_000_000L;

  private final long maxSkewNanos;
  private final long startNanos;
  private long token = NO_TOKEN;
  private long leadsSinceNanos;
  private boolean hasKnownLeader;
  private long otherLedAtNanos = Long.MIN_VALUE;
  private long quietUntilNanos = Long.MIN_VALUE;
  private long missed;

  /** The decision about one firing. */
  public sealed interface Decision {

    /**
     * The job runs.
     *
     * @param holdNanos for so long from now a hand-over waits, also if the run ends sooner
     */
    record Run(long holdNanos) implements Decision {}

    /** The job does not run here. Another replica is known to lead, or nothing is known yet. */
    record Skip() implements Decision {}

    /**
     * The job does not run here, and no other replica is known to have led since it was due.
     *
     * @param warns false if the firing before was missed too, and the log said so within a minute
     */
    record Miss(boolean warns) implements Decision {}
  }

  /**
   * @param maxSkewNanos the largest difference between two replicas' wall clocks
   * @param startNanos when this replica started
   */
  public CronJob(long maxSkewNanos, long startNanos) {
    this.maxSkewNanos = maxSkewNanos;
    this.startNanos = startNanos;
  }

  /**
   * Takes note of who leads. To be called at each change, and right before {@link #fire}.
   *
   * @param ownToken the token of this replica's leadership, or {@link #NO_TOKEN}
   * @param otherLeads whether another replica is known to lead
   */
  public synchronized void observe(long ownToken, boolean otherLeads, long nowNanos) {
    if (ownToken != token) {
      token = ownToken;
      leadsSinceNanos = nowNanos;
    }
    if (otherLeads) {
      otherLedAtNanos = nowNanos;
    }
    hasKnownLeader |= otherLeads || ownToken != NO_TOKEN;
  }

  /**
   * The scheduler fires the job.
   *
   * @param dueNanos when the firing was due, which is now or earlier
   */
  public synchronized Decision fire(long dueNanos, long nowNanos) {
    if (token != NO_TOKEN && leadsSinceNanos <= dueNanos) {
      quietUntilNanos = Long.MIN_VALUE;
      return new Decision.Run(maxSkewNanos);
    }
    boolean isSettled = hasKnownLeader || nowNanos - startNanos >= SETTLING_NANOS;
    if (otherLedAtNanos >= dueNanos || !isSettled) {
      quietUntilNanos = Long.MIN_VALUE;
      return new Decision.Skip();
    }
    missed++;
    boolean warns = nowNanos >= quietUntilNanos;
    if (warns) {
      quietUntilNanos = nowNanos + BETWEEN_WARNINGS_NANOS;
    }
    return new Decision.Miss(warns);
  }

  /** How many firings were missed so far. */
  public synchronized long missed() {
    return missed;
  }
}

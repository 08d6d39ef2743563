package io.election.api;

import java.time.Duration;

/** Work that one node at a time must do. */
@FunctionalInterface
public interface LeaderTask {

  /**
   * Does the work, on a thread of its own, and returns when it is done or when its thread is
   * interrupted: that comes before the lease ends, and what goes on after it may run beside the
   * next leader's work. Whatever it writes should carry {@link Leadership#term()}, so that a write
   * which comes late can be refused.
   *
   * @param leadership the leadership in which it was started
   * @throws Exception if the work failed; it is logged and counted, and {@link OnFailure} says what
   *     comes next
   */
  void run(Leadership leadership) throws Exception;

  /**
   * Whether the work goes on in another process, which would outlive this one. Then nobody takes
   * over before the lease is over if this process dies in that leadership (rule H5).
   */
  default boolean outlivesThisProcess() {
    return false;
  }

  /**
   * How long a lease the work in another process wants, so that a stall does not stop it. While the
   * task is registered, a node that leads asks its followers for promises of at least this length,
   * up to {@code election.timeout.ceiling}; a fail-over then takes as long (rule A4). It is read
   * once, and only by a node of a cluster for a task that {@linkplain #outlivesThisProcess outlives
   * this process}. The default is zero, which leaves the node's timings as they are.
   */
  default Duration wantedLease() {
    return Duration.ZERO;
  }

  /** What becomes of a leader whose task failed. */
  enum OnFailure {
    /** It leads on and runs the task again, after a second, then two, four, up to a minute. */
    RETRY,
    /** It hands leadership over; while nobody takes it, the task is run again as with RETRY. */
    RESIGN
  }
}

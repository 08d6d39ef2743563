package io.election.engine;

import java.util.random.RandomGenerator;

/**
 * The randomised election timeout (Raft §5.2). A new one is drawn at every restart (rule M1), and
 * never from before the end of this node's promise (rule D7).
 */
final class ElectionTimer {

  private final long minNanos;
  private final long spreadNanos;
  private final RandomGenerator random;
  private final int priority;
  private int factor = 1;
  private long deadlineNanos;

  /**
   * @param priority 1 or less uses the whole spread
   */
  ElectionTimer(Timings timings, int priority, RandomGenerator random) {
    this.minNanos = timings.timeoutMinNanos();
    this.spreadNanos = timings.spreadNanos();
    this.priority = Math.max(1, priority);
    this.random = random;
  }

  /** For who knows no leader: by its own timings, and not before its promise is over. */
  void restart(long nowNanos, long promiseEndNanos) {
    draw(nowNanos, Math.max(nowNanos + factor * minNanos, promiseEndNanos), factor * spreadNanos);
  }

  /**
   * For a follower that is not the preferred successor. It leaves the first third of its leader's
   * spread to the successor, whose requests need that time to cross a slow network. A rival that
   * asked meanwhile would also win its pre-vote, and split the vote (rule H6). A priority does not
   * shorten this head start.
   */
  void restartBehindSuccessor(long nowNanos, long promiseEndNanos, long leadersSpreadNanos) {
    long headStartNanos = leadersSpreadNanos / 3;
    restartPreferred(
        nowNanos, promiseEndNanos + headStartNanos, leadersSpreadNanos - headStartNanos);
  }

  /**
   * For a node that has just started or heard its leader. A higher priority draws from a smaller
   * part of the range, so that it is likely to be the first. A node that was not elected draws from
   * the whole spread again, so that equals of a high priority do not split the vote for ever (rule
   * V3).
   */
  void restartPreferred(long nowNanos, long earliestNanos, long withinNanos) {
    draw(nowNanos, earliestNanos, withinNanos / priority);
  }

  private void draw(long nowNanos, long earliestNanos, long withinNanos) {
    long shortest = earliestNanos - nowNanos;
    deadlineNanos = nowNanos + random.nextLong(shortest, shortest + withinNanos + 1);
  }

  /** Multiplies the timeouts that are drawn without a leader (rule M5). */
  void stretch(int times) {
    factor = times;
  }

  void expireAt(long nanos) {
    deadlineNanos = nanos;
  }

  boolean hasExpired(long nowNanos) {
    return nowNanos >= deadlineNanos;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }
}

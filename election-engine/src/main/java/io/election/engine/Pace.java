package io.election.engine;

import io.election.api.LossReason;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import java.time.Duration;

/**
 * What this node asks for as a leader, and how often (rule D1). Every choice is safe, since a lease
 * rests only on what was promised (rule D4).
 */
sealed interface Pace permits FixedPace, TunedPace {

  static Pace of(int self, Timings timings) {
    Duration floor = timings.timeoutFloor();
    return floor == null ? new FixedPace(timings) : new TunedPace(self, timings, floor.toNanos());
  }

  /** How long a promise to ask this member for. */
  long lengthNanos(int member, long nowNanos);

  /** Within which time after the end of its promise a follower is to stand. */
  long spreadNanos();

  long intervalNanos();

  /** The length of a lease that was just renewed; at most what the configured timings give. */
  long leaseNanos();

  /**
   * This node was elected.
   *
   * @param byTimeout whether the leader before has neither handed over nor left last words
   */
  default void elected(boolean byTimeout, long nowNanos) {}

  /** This node leads no more, and has not handed over. */
  default void steppedDown(LossReason reason) {}

  default void sent(long round, long nowNanos) {}

  /** A follower has accepted a heartbeat. */
  default void answered(
      long round, long roundTripNanos, HeartbeatResponse answer, Quorum quorum, long nowNanos) {}

  /**
   * This node has accepted a heartbeat.
   *
   * @return how long a promise it should be asked for; 0 if it does not say
   */
  default long heard(HeartbeatRequest heartbeat, long nowNanos) {
    return 0;
  }

  /** This node woke up so much too late. */
  default void stalled(long lateNanos, long nowNanos) {}

  /**
   * Asks for no less than is configured, for a while.
   *
   * @return whether that is more than it asked for
   */
  default boolean slowDown(long nowNanos) {
    return false;
  }

  /** From now on, no lease of this process is to be shorter than one before it. */
  default void neverShorten(long nowNanos) {}
}

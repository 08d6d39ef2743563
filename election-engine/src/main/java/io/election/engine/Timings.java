package io.election.engine;

import static io.election.api.DurationFormat.milliseconds;

import io.election.api.internal.Draining;
import io.election.api.transport.PromiseRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The timings of an election. Members may have different ones: each promises what its leader asks
 * for, and a leader relies on nothing else (rules D1 to D5).
 *
 * @param heartbeatInterval between two rounds of heartbeats; a few times the round trip between
 *     members
 * @param timeoutMin the shortest election timeout, and how long a promise this node asks for as a
 *     leader, if that is not longer than there may be one (rule D1)
 * @param timeoutMax the longest election timeout; the wider the range, the fewer split votes
 * @param rpcTimeout the longest that one call to one peer may take
 * @param maxClockDrift the largest relative error between two nodes' clock rates that the lease
 *     allows for (rule L1)
 * @param timeoutCeiling the longest promise that this node makes, whatever a leader asks for (rule
 *     D2)
 * @param timeoutFloor null if these timings are fixed. Otherwise a leader begins with them and then
 *     goes by what is measured, and this is the shortest promise that it asks for (rule A1)
 * @param drainTimeout how long a leader that gives up voluntarily renews its lease for work that
 *     has not ended (rule R3)
 */
public record Timings(
    Duration heartbeatInterval,
    Duration timeoutMin,
    Duration timeoutMax,
    Duration rpcTimeout,
    double maxClockDrift,
    Duration timeoutCeiling,
    @Nullable Duration timeoutFloor,
    Duration drainTimeout) {

  /** See {@link Draining#DEFAULT_TIMEOUT}. */
  public static final Duration DEFAULT_DRAIN_TIMEOUT = Draining.DEFAULT_TIMEOUT;

  /** See {@link Draining#PART_TO_END_IN}. */
  public static final int PART_TO_END_IN = Draining.PART_TO_END_IN;

  private static final Duration LONGEST = Duration.ofDays(1);

  /** The defaults: a leader that dies is replaced within about a second. */
  public static final Timings DEFAULT =
      new Timings(
          Duration.ofMillis(100),
          Duration.ofMillis(500),
          Duration.ofSeconds(1),
          Duration.ofMillis(250),
          0.05,
          PromiseRequest.LONGEST);

  /**
   * @throws IllegalArgumentException if the timings break a rule; the message states the rule with
   *     the numbers put in
   */
  public Timings {
    check(heartbeatInterval, "election.heartbeat-interval");
    check(timeoutMin, "election.timeout.min");
    check(timeoutMax, "election.timeout.max");
    check(rpcTimeout, "election.rpc-timeout");
    check(drainTimeout, "election.drain-timeout");
    if (heartbeatInterval.multipliedBy(3).compareTo(timeoutMin) > 0) {
      throw broken(
          "election.heartbeat-interval x 3 <= election.timeout.min",
          milliseconds(heartbeatInterval) + " x 3 > " + milliseconds(timeoutMin));
    }
    if (timeoutMin.compareTo(timeoutMax) >= 0) {
      throw broken(
          "election.timeout.min < election.timeout.max",
          milliseconds(timeoutMin) + " >= " + milliseconds(timeoutMax));
    }
    if (rpcTimeout.compareTo(timeoutMin) >= 0) {
      throw broken(
          "election.rpc-timeout < election.timeout.min",
          milliseconds(rpcTimeout) + " >= " + milliseconds(timeoutMin));
    }
    if (!(maxClockDrift >= 0 && maxClockDrift < 0.5)) {
      throw broken("0 <= election.max-clock-drift < 0.5", String.valueOf(maxClockDrift));
    }
    check(timeoutCeiling, "election.timeout.ceiling");
    if (timeoutCeiling.compareTo(PromiseRequest.LONGEST) > 0) {
      throw broken(
          "election.timeout.ceiling <= " + milliseconds(PromiseRequest.LONGEST),
          milliseconds(timeoutCeiling) + " > " + milliseconds(PromiseRequest.LONGEST));
    }
    if (timeoutFloor != null) {
      check(timeoutFloor, "election.timeout.floor");
      if (timeoutFloor.compareTo(timeoutCeiling) > 0) {
        throw broken(
            "election.timeout.floor <= election.timeout.ceiling",
            milliseconds(timeoutFloor) + " > " + milliseconds(timeoutCeiling));
      }
    }
  }

  /** Timings with the default drain timeout. */
  public Timings(
      Duration heartbeatInterval,
      Duration timeoutMin,
      Duration timeoutMax,
      Duration rpcTimeout,
      double maxClockDrift,
      Duration timeoutCeiling,
      @Nullable Duration timeoutFloor) {
    this(
        heartbeatInterval,
        timeoutMin,
        timeoutMax,
        rpcTimeout,
        maxClockDrift,
        timeoutCeiling,
        timeoutFloor,
        DEFAULT_DRAIN_TIMEOUT);
  }

  /** Fixed timings. */
  public Timings(
      Duration heartbeatInterval,
      Duration timeoutMin,
      Duration timeoutMax,
      Duration rpcTimeout,
      double maxClockDrift,
      Duration timeoutCeiling) {
    this(
        heartbeatInterval, timeoutMin, timeoutMax, rpcTimeout, maxClockDrift, timeoutCeiling, null);
  }

  /** Fixed timings of a node that promises whatever it is asked for. */
  public Timings(
      Duration heartbeatInterval,
      Duration timeoutMin,
      Duration timeoutMax,
      Duration rpcTimeout,
      double maxClockDrift) {
    this(
        heartbeatInterval,
        timeoutMin,
        timeoutMax,
        rpcTimeout,
        maxClockDrift,
        PromiseRequest.LONGEST);
  }

  /** The same with another drain timeout. */
  public Timings withDrainTimeout(Duration timeout) {
    return new Timings(
        heartbeatInterval,
        timeoutMin,
        timeoutMax,
        rpcTimeout,
        maxClockDrift,
        timeoutCeiling,
        timeoutFloor,
        timeout);
  }

  long heartbeatNanos() {
    return heartbeatInterval.toNanos();
  }

  long timeoutMinNanos() {
    return timeoutMin.toNanos();
  }

  long timeoutMaxNanos() {
    return timeoutMax.toNanos();
  }

  /** How long a promise this node asks for as a leader (rule D1). */
  public long askedNanos() {
    return Math.min(timeoutMin.toNanos(), PromiseRequest.LONGEST.toNanos());
  }

  /** Within which time after the end of their promises its followers stand. */
  long spreadNanos() {
    return timeoutMax.toNanos() - timeoutMin.toNanos();
  }

  /** How much of what it is asked for this node promises (rule D2). */
  long promisedNanos(long asked) {
    return Math.min(asked, timeoutCeiling.toNanos());
  }

  /**
   * The length of a lease that was just renewed, if the followers promise what they are asked for:
   * shorter than that by what the clocks may disagree (rule L1).
   */
  public long leaseNanos() {
    return (long) (askedNanos() * (1 - maxClockDrift));
  }

  private static void check(Duration duration, String key) {
    if (duration.compareTo(Duration.ofMillis(1)) < 0 || duration.compareTo(LONGEST) > 0) {
      throw broken("1 ms <= " + key + " <= 1 day", milliseconds(duration));
    }
  }

  private static IllegalArgumentException broken(String rule, String numbers) {
    return new IllegalArgumentException("the timings break the rule " + rule + ": " + numbers);
  }
}

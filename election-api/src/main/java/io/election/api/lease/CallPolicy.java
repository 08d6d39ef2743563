package io.election.api.lease;

import java.time.Duration;

/**
 * Tells the client how to divide its names among the calls of a {@link LeaseBackend}.
 *
 * @param namesPerCall the most names that one call gets; 1 for a server that needs a request for
 *     each name
 * @param parallelCalls the most renewals under way at once. Acquisitions and releases may each have
 *     a quarter as many, and at least one; releases may have all while no name is held. Two
 *     acquisitions or two renewals never share a name
 * @param pollInterval how often a client that waits for a few names asks for them. It asks at least
 *     five times in each ttl, whatever this value is
 */
public record CallPolicy(int namesPerCall, int parallelCalls, Duration pollInterval) {
  /** One call of each kind at a time, with all names, five times in each ttl. */
  public static final CallPolicy DEFAULT = new CallPolicy(Integer.MAX_VALUE, 1, Duration.ofDays(1));

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if a value is not positive
   */
  public CallPolicy {
    if (namesPerCall < 1 || parallelCalls < 1 || pollInterval.compareTo(Duration.ZERO) <= 0) {
      throw new IllegalArgumentException("each value of a call policy must be positive");
    }
  }
}

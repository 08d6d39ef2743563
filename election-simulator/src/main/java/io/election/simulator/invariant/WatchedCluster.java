package io.election.simulator.invariant;

import java.time.Duration;
import java.util.Map;

/**
 * Whose nodes the invariants watch.
 *
 * @param timeoutMax the longest election timeout
 * @param longestHandOver the same, or the longest promise that tuning may come to if that is more
 * @param priorities how much each member is preferred as a leader, by their ids from 1
 */
public record WatchedCluster(
    Duration timeoutMax, Duration longestHandOver, Map<Integer, Integer> priorities) {

  public WatchedCluster {
    priorities = Map.copyOf(priorities);
  }

  /** One with fixed timings. */
  public WatchedCluster(Duration timeoutMax, Map<Integer, Integer> priorities) {
    this(timeoutMax, timeoutMax, priorities);
  }

  /** The same, as far as a process with these timeouts is concerned. */
  public WatchedCluster withTimeouts(Duration max, Duration handOver) {
    return new WatchedCluster(max, handOver, priorities);
  }

  int priority(int member) {
    Integer priority = priorities.get(member);
    if (priority == null) {
      throw new IllegalArgumentException("no member: " + member);
    }
    return priority;
  }
}

package io.election.simulator.invariant;

import java.time.Duration;
import java.util.Map;

/**
 * Whose nodes the invariants watch.
 *
 * @param timeoutMax the longest election timeout
 * @param longestHandOver the same, or the longest promise that tuning may come to if that is more
 * @param priorities how much each member is preferred as a leader, by their ids from 1
 * @param drainTimeout how long a leader waits for its work (rule R3)
 */
public record WatchedCluster(
    Duration timeoutMax,
    Duration longestHandOver,
    Map<Integer, Integer> priorities,
    Duration drainTimeout) {

  public WatchedCluster {
    priorities = Map.copyOf(priorities);
  }

  /** One whose leaders do not wait for their work. */
  public WatchedCluster(
      Duration timeoutMax, Duration longestHandOver, Map<Integer, Integer> priorities) {
    this(timeoutMax, longestHandOver, priorities, Duration.ZERO);
  }

  /** One with fixed timings. */
  public WatchedCluster(Duration timeoutMax, Map<Integer, Integer> priorities) {
    this(timeoutMax, timeoutMax, priorities);
  }

  /** The same, as far as a process with these timeouts is concerned. */
  public WatchedCluster withTimeouts(Duration max, Duration handOver) {
    return new WatchedCluster(max, handOver, priorities, drainTimeout);
  }

  /** The same, as far as a process with this drain timeout is concerned. */
  public WatchedCluster withDrainTimeout(Duration timeout) {
    return new WatchedCluster(timeoutMax, longestHandOver, priorities, timeout);
  }

  int priority(int member) {
    Integer priority = priorities.get(member);
    if (priority == null) {
      throw new IllegalArgumentException("no member: " + member);
    }
    return priority;
  }
}

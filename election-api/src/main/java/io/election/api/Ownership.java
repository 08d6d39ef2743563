package io.election.api;

/** A worker's leadership of one partition. Safe for use by any thread. */
public interface Ownership extends Leadership {

  /**
   * Whether another worker may own the partition already, read from the clock at each call (rule
   * Q6). It is false for a task that was only asked to stop: {@link #remaining} is then zero, but
   * the worker keeps the lease until the task has ended, at most for the drain timeout.
   */
  boolean isLost();
}

package io.election.client.internal.elections;

import io.election.api.Ownership;
import io.election.api.PartitionTask;
import io.election.api.internal.Draining;
import io.election.api.thread.internal.BargingMonitor;
import io.election.client.partition.PartitionPlanner;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;

/** Runs a task once at a time on each partition, and tells the planner of failures (Q8, Q13). */
final class WatchedPartitionTask implements PartitionTask {

  private final PartitionTask task;
  private final LeaseKeeper keeper;

  /** The lock of all that follows. */
  private final BargingMonitor monitor;

  private final PartitionPlanner planner;

  /** The token of each partition's run, which may outlast the election that started it. */
  private final Map<Integer, Long> running = new HashMap<>();

  private boolean isWithdrawn;

  WatchedPartitionTask(
      PartitionTask task, BargingMonitor monitor, PartitionPlanner planner, LeaseKeeper keeper) {
    this.task = task;
    this.monitor = monitor;
    this.planner = planner;
    this.keeper = keeper;
  }

  @Override
  public void run(int partition, Ownership ownership) throws Exception {
    long startNanos = keeper.clock.getAsLong();
    try (var _ = monitor.enter()) {
      Long earlier = running.putIfAbsent(partition, ownership.term());
      if (earlier != null) {
        throw new IllegalStateException(
            "the run of term "
                + earlier
                + " has not ended after its interrupt, so no other starts");
      }
      planner.taskStarted(partition, startNanos);
    }
    boolean hasThrown = true;
    try {
      task.run(partition, ownership);
      hasThrown = false;
    } finally {
      long leftNanos = ownership.remaining().toNanos();
      boolean isRenewalLate = leftNanos <= keeper.leaseNanos() / Draining.PART_TO_END_IN;
      try (var _ = monitor.enter()) {
        running.remove(partition);
        if (leftNanos > 0 && !isWithdrawn && (hasThrown || isRenewalLate)) {
          long now = keeper.clock.getAsLong();
          planner.taskFailed(partition, now - startNanos, now);
        }
      }
    }
  }

  /** Counts a failure for each owned partition that a run of an earlier ownership blocks. */
  void reportStuckRuns(IntToLongFunction tokenOf) {
    try (var _ = monitor.enter()) {
      running.forEach(
          (partition, token) -> {
            if (tokenOf.applyAsLong(partition) > token) {
              planner.taskFailed(partition, 0, keeper.clock.getAsLong());
            }
          });
    }
  }

  /** The application ends the task, so its interrupts are no failures. */
  void withdraw() {
    try (var _ = monitor.enter()) {
      isWithdrawn = true;
    }
  }
}

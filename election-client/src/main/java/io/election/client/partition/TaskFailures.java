package io.election.client.partition;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Tracks the partitions whose tasks fail on this worker (rule Q8). */
final class TaskFailures {

  private static final int REPEATED = 3;
  private static final long SHORTEST_RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Longer than the longest pause before a task runs again. */
  private static final long LONGEST_RECOVERY_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final Map<Integer, Streak> streaks = new HashMap<>();

  /** The failures of one partition since its task last worked. */
  private static final class Streak {
    private int failures;
    private long firstNanos;
    private long recoveryNanos;
    private long forgetAtNanos;
    private boolean isRunning;
    private boolean hasFailedSinceList;
    private boolean isHandedOver;
  }

  void started(int partition, long now) {
    Streak streak = streaks.get(partition);
    if (streak != null) {
      streak.isRunning = true;
      streak.forgetAtNanos = now + streak.recoveryNanos;
    }
  }

  void failed(int partition, long ranNanos, long now) {
    forgetRecovered(now);
    Streak streak = streaks.computeIfAbsent(partition, first -> new Streak());
    if (streak.failures++ == 0) {
      streak.firstNanos = now;
    }
    // A task that fails by a timeout has not recovered while it waits for the next one.
    streak.recoveryNanos =
        SHORTEST_RECOVERY_NANOS + (ranNanos < LONGEST_RECOVERY_NANOS ? ranNanos : 0);
    streak.forgetAtNanos = now + LONGEST_RECOVERY_NANOS;
    streak.isRunning = false;
    streak.hasFailedSinceList = true;
  }

  /** The partition is reported until that time, and its failures are counted anew. */
  void handedOver(int partition, long untilNanos) {
    Streak streak = streaks.get(partition);
    if (streak != null) {
      streak.failures = 0;
      streak.isHandedOver = true;
      streak.forgetAtNanos = untilNanos;
    }
  }

  void forgetRecovered(long now) {
    streaks.values().removeIf(streak -> now >= streak.forgetAtNanos);
  }

  void nextList() {
    streaks.values().forEach(streak -> streak.hasFailedSinceList = false);
  }

  boolean hasFailed(int partition) {
    Streak streak = streaks.get(partition);
    return streak != null && streak.failures > 0;
  }

  /** Whether the task has failed repeatedly since that time or earlier, and is not recovering. */
  boolean keepsFailing(int partition, long sinceNanos) {
    Streak streak = streaks.get(partition);
    return streak != null
        && streak.failures >= REPEATED
        && streak.firstNanos <= sinceNanos
        && (streak.hasFailedSinceList || !streak.isRunning);
  }

  /** The partitions to report, in ascending order. */
  List<Integer> failing() {
    return streaks.entrySet().stream()
        .filter(each -> each.getValue().failures >= REPEATED || each.getValue().isHandedOver)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}

package io.election.tasks.internal;

import io.election.api.thread.internal.BargingMonitor;
import io.election.tasks.schedule.JobEvent;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits the jobs whose problems the log names, and counts the others in one line a minute. An
 * overloaded replica would otherwise write two lines for each of thousands of jobs. Safe for use by
 * any thread.
 */
final class ProblemLines {

  private static final int MOST_NAMED = 10;
  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final BargingMonitor monitor = new BargingMonitor();

  private final JobPlatform platform;

  // Of the present period, and guarded by the monitor.
  private final Set<String> named = new HashSet<>();
  private long beganNanos;
  private int troubled;
  private int recovered;
  private boolean hasWarnedOfOutage;

  ProblemLines(JobPlatform platform) {
    this.platform = platform;
    this.beganNanos = platform.nanos();
  }

  /** Returns whether the log may name this job now. */
  boolean admits(String id) {
    try (var _ = monitor.enter()) {
      beginIfIdle();
      return named.contains(id) || (named.size() < MOST_NAMED && named.add(id));
    }
  }

  /** An outage of the store makes each job overdue, so only the first of a period warns. */
  boolean needsWarning(JobEvent.Problem problem) {
    try (var _ = monitor.enter()) {
      boolean isOutage = problem.text().orElse("").endsWith(JobEvent.Problem.STORE_FAILS);
      boolean isRepeat = isOutage && hasWarnedOfOutage;
      hasWarnedOfOutage |= isOutage;
      return !isRepeat;
    }
  }

  /** Counts a job that was not admitted, when its problem begins or ends. */
  void count(boolean hasProblem) {
    try (var _ = monitor.enter()) {
      beginIfIdle();
      troubled += hasProblem ? 1 : 0;
      recovered += hasProblem ? 0 : 1;
    }
  }

  private void beginIfIdle() {
    report();
    if (named.isEmpty() && troubled + recovered == 0) {
      beganNanos = platform.nanos();
    }
  }

  /** Writes the counts if their period has ended. */
  void report() {
    try (var _ = monitor.enter()) {
      if (platform.nanos() - beganNanos < PERIOD_NANOS) {
        return;
      }
      if (troubled + recovered > 0) {
        platform.log(
            troubled > 0 ? Level.WARNING : Level.INFO,
            "further jobs that became overdue or could not run: "
                + troubled
                + "; that are on schedule again: "
                + recovered
                + ". The overview of jobs names them",
            null);
      }
      named.clear();
      hasWarnedOfOutage = false;
      troubled = 0;
      recovered = 0;
    }
  }
}

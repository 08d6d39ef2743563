package io.election.tasks.schedule;

import io.election.api.thread.internal.BargingMonitor;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells a queue of firings that moves from one that has stopped (rule J12). It judges by the claims
 * in the records, so all replicas come to the same result. Safe for use by any thread.
 */
public final class Backlog {

  private static final Duration BETWEEN_REPORTS = Duration.ofMinutes(10);

  private final BargingMonitor monitor = new BargingMonitor();

  /**
   * For each due time, until when a claim of it explains the wait of later firings. Both rise from
   * one entry to the next.
   */
  private final NavigableMap<Instant, Long> explainsUntilNanos = new TreeMap<>();

  private @Nullable Long reportedNanos;
  private @Nullable Long createdNanos;

  /**
   * Notes a new claim.
   *
   * @param patience how long the next claim may take
   */
  void claimed(Instant due, Duration patience, JobTime now) {
    try (var _ = monitor.enter()) {
      long until = now.nanos() + patience.toNanos();
      Map.Entry<Instant, Long> earlier = explainsUntilNanos.floorEntry(due);
      if (earlier == null || until - earlier.getValue() > 0) {
        explainsUntilNanos.put(due, until);
        removeUpTo(explainsUntilNanos.tailMap(due, false), until);
      }
      removeUpTo(explainsUntilNanos, now.nanos());
    }
  }

  private static void removeUpTo(NavigableMap<Instant, Long> entries, long nanos) {
    while (!entries.isEmpty() && entries.firstEntry().getValue() - nanos <= 0) {
      entries.pollFirstEntry();
    }
  }

  /** Returns whether firings that were due no later than this one are still being claimed. */
  boolean movesTowards(Instant due, JobTime now) {
    try (var _ = monitor.enter()) {
      Map.Entry<Instant, Long> ahead = explainsUntilNanos.floorEntry(due.plus(FiringPlan.ON_TIME));
      return ahead != null && ahead.getValue() - now.nanos() > 0;
    }
  }

  /** Notes a record that was missing before. */
  void created(JobTime now) {
    try (var _ = monitor.enter()) {
      createdNanos = now.nanos();
    }
  }

  /** Returns whether a leader has created a record within this time, and may have more to do. */
  boolean isCreating(Duration patience, JobTime now) {
    try (var _ = monitor.enter()) {
      return createdNanos != null && !now.hasPassed(patience, createdNanos);
    }
  }

  /** Returns true for the one job that is to report the queue. */
  boolean takeReport(JobTime now) {
    try (var _ = monitor.enter()) {
      if (reportedNanos != null && !now.hasPassed(BETWEEN_REPORTS, reportedNanos)) {
        return false;
      }
      reportedNanos = now.nanos();
      return true;
    }
  }
}

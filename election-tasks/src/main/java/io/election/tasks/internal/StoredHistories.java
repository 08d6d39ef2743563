package io.election.tasks.internal;

import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.LeaseException;
import io.election.api.thread.internal.BargingMonitor;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes the events of one replica's jobs to their store, and reads histories. It writes on one
 * thread of its own, which exists only while events wait. Safe for use by any thread.
 */
public final class StoredHistories implements JobHistoryStore.Backlog {

  private static final long ASK_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** A stop waits this long for one write, and five times as long for all. */
  private static final long CLOSING_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Bounds the backlog while writes fail and jobs come and go. */
  private static final int MOST_JOBS = 10_000;

  private static final int BATCH = 100;

  /** After a batch that was not full, further events gather for this time. */
  private static final long GATHERING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The delay is that of the latest event. */
  private record Waiting(JobHistory history, long dueNanos, long delayNanos) {}

  /** The store is left alone until that time. */
  private record Failure(String cause, boolean isRefusal, long untilNanos) {}

  private final JobHistoryStore store;
  private final JobPlatform platform;
  private final long ttlNanos;
  private final Runnable wake;

  private volatile @Nullable Failure failedRead;
  private volatile @Nullable Failure failedWrite;

  private final BargingMonitor monitor = new BargingMonitor();

  // Guarded by the monitor.
  private final Map<String, Waiting> backlog = new LinkedHashMap<>();
  private boolean travelsWithRecords;
  private boolean isClosing;

  /**
   * After a refusal, the backlog waits for the next event or read, so that idle jobs cost nothing.
   */
  private boolean isDormant;

  private long progressNanos;
  private long gathersUntilNanos;
  private @Nullable Failure logged;

  private StoredHistories(JobHistoryStore store, Duration ttl, JobPlatform platform) {
    this.store = store;
    this.platform = platform;
    this.ttlNanos = ttl.toNanos();
    this.gathersUntilNanos = platform.nanos();
    this.wake = platform.loop("election-job-history", this::step);
  }

  /** Sends nothing yet. The platform must allow its loop to block. */
  static StoredHistories open(JobHistoryStore store, Duration ttl, JobPlatform platform) {
    StoredHistories histories = new StoredHistories(store, ttl, platform);
    try (var _ = histories.monitor.enter()) {
      histories.travelsWithRecords = store.writeWithRecords(histories);
    }
    return histories;
  }

  /**
   * Stores an event without blocking.
   *
   * @param delay how long it waits for further events of its job, which then share a write
   */
  public void add(String id, JobHistoryEvent event, Duration delay) {
    try (var _ = monitor.enter()) {
      tryAgain();
      Waiting before = backlog.get(id);
      if (isClosing || (before == null && backlog.size() == MOST_JOBS)) {
        return;
      }
      // A write of the record follows each run and each miss within a ttl.
      long delayNanos =
          delay.toNanos() + (travelsWithRecords && !event.kind().isAction() ? ttlNanos : 0);
      long due = platform.nanos() + delayNanos;
      JobHistory events =
          (before == null ? JobHistory.EMPTY : before.history()).plus(List.of(event));
      if (before != null && before.dueNanos() - due <= 0) {
        backlog.put(id, new Waiting(events, before.dueNanos(), delayNanos));
      } else {
        backlog.put(id, new Waiting(events, due, delayNanos));
        if (platform.nanos() - gathersUntilNanos >= 0) {
          wake.run();
        }
      }
    }
  }

  private void tryAgain() {
    try (var _ = monitor.enter()) {
      if (isDormant && nanosLeft(failedWrite) <= 0) {
        isDormant = false;
        wake.run();
      }
    }
  }

  @Override
  public List<JobHistoryEvent> unstored(String id) {
    try (var _ = monitor.enter()) {
      Waiting waiting = backlog.get(id);
      return waiting == null ? List.of() : waiting.history().events();
    }
  }

  @Override
  public void stored(String id, List<JobHistoryEvent> events) {
    try (var _ = monitor.enter()) {
      List<JobHistoryEvent> rest = new ArrayList<>(unstored(id));
      rest.removeAll(events);
      Waiting before = backlog.remove(id);
      progressNanos = platform.nanos();
      if (before != null && !rest.isEmpty()) {
        long delay = before.delayNanos();
        backlog.put(id, new Waiting(JobHistory.EMPTY.plus(rest), progressNanos + delay, delay));
      }
      failedWrite = null;
    }
  }

  private long nanosLeft(@Nullable Failure failure) {
    return failure == null ? 0 : failure.untilNanos() - platform.nanos();
  }

  private long step() {
    Map<String, List<JobHistoryEvent>> batch = new LinkedHashMap<>();
    long nanos = takeDue(batch);
    if (batch.isEmpty()) {
      return nanos;
    } else if (batch.size() > 1) {
      writeTogether(batch);
    }
    for (String id : batch.keySet()) {
      if (!writeAlone(id)) {
        break;
      }
    }
    return 0;
  }

  /** Fills the batch. Returns the loop's pause, which counts only if the batch stays empty. */
  private long takeDue(Map<String, List<JobHistoryEvent>> batch) {
    try (var _ = monitor.enter()) {
      long now = platform.nanos();
      if (!isClosing && gathersUntilNanos - now > 0) {
        return gathersUntilNanos - now;
      } else if (backlog.isEmpty() || (isDormant && !isClosing)) {
        return JobPlatform.UNTIL_WOKEN;
      }
      long pause = nanosLeft(failedWrite);
      long nanos = Long.MAX_VALUE;
      for (Map.Entry<String, Waiting> each : backlog.entrySet()) {
        nanos = Math.min(nanos, Math.max(pause, each.getValue().dueNanos() - now));
        if (isClosing || (pause <= 0 && each.getValue().dueNanos() - now <= 0)) {
          batch.put(each.getKey(), each.getValue().history().events());
        }
        if (batch.size() == BATCH) {
          break;
        }
      }
      return nanos;
    }
  }

  /** Removes the jobs that it has stored from the batch. */
  private void writeTogether(Map<String, List<JobHistoryEvent>> batch) {
    Set<String> written;
    try {
      written = store.appendAll(Collections.unmodifiableMap(new LinkedHashMap<>(batch)));
    } catch (LeaseException | RuntimeException failure) {
      // The single writes show which job it concerns, and report it.
      return;
    }
    try (var _ = monitor.enter()) {
      if (!written.isEmpty() && batch.size() < BATCH) {
        gathersUntilNanos = platform.nanos() + GATHERING_NANOS;
      }
      written.forEach(id -> stored(id, batch.getOrDefault(id, List.of())));
    }
    batch.keySet().removeAll(written);
  }

  private boolean writeAlone(String id) {
    List<JobHistoryEvent> events = unstored(id);
    try {
      if (!events.isEmpty()) {
        store.append(id, events);
        stored(id, events);
      }
      return true;
    } catch (LeaseException | RuntimeException failure) {
      writeFailed(id, describe(failure));
      return false;
    }
  }

  private void writeFailed(String id, Failure failure) {
    try (var _ = monitor.enter()) {
      // One job's writes may keep failing between the successful ones of others.
      if (failedWrite == null && (logged == null || nanosLeft(logged) < -QUIET_NANOS)) {
        logged = failure;
        platform.log(
            failure.isRefusal() ? Level.INFO : Level.WARNING,
            "the history of jobs is not stored, which affects no run: " + failure.cause(),
            null);
      }
      failedWrite = failure;
      Waiting waiting = backlog.remove(id);
      isDormant = failure.isRefusal();
      if (waiting != null && !isClosing) {
        // The other jobs go first, since the failure may concern this one alone.
        backlog.put(id, waiting);
      }
    }
  }

  private Failure describe(Exception thrown) {
    boolean isRefusal = thrown instanceof LeaseException refusal && refusal.isPermanent();
    return new Failure(
        Objects.requireNonNullElse(thrown.getMessage(), thrown.toString()),
        isRefusal,
        platform.nanos() + (isRefusal ? ASK_AGAIN_NANOS : ttlNanos));
  }

  /**
   * Reads the history of each of these jobs, with the events that still wait here. It may block.
   */
  public Map<String, JobHistory> read(Collection<String> ids) throws LeaseException {
    Failure known = failedRead;
    if (known != null && nanosLeft(known) > 0) {
      throw new LeaseException(known.cause(), null);
    }
    // The backlog comes first, so that an event that is stored meanwhile is in at least one of
    // them.
    Map<String, List<JobHistoryEvent>> waiting = new HashMap<>();
    ids.forEach(id -> waiting.put(id, unstored(id)));
    try {
      Map<String, JobHistory> found = new HashMap<>(store.read(ids));
      tryAgain();
      waiting.forEach(
          (id, events) -> found.put(id, found.getOrDefault(id, JobHistory.EMPTY).plus(events)));
      return found;
    } catch (LeaseException | RuntimeException thrown) {
      Failure failure = describe(thrown);
      failedRead = failure;
      throw new LeaseException(failure.cause(), thrown);
    }
  }

  /** Returns the cause if the latest write has failed. */
  public Optional<String> writeFailure() {
    return Optional.ofNullable(failedWrite).map(Failure::cause);
  }

  /** Tries once to write each job's backlog, and waits for that while writes succeed. */
  void close() {
    long end = platform.nanos() + 5 * CLOSING_NANOS;
    try (var _ = monitor.enter()) {
      boolean mayHaveThread = !isClosing && (travelsWithRecords || !backlog.isEmpty());
      isClosing = true;
      progressNanos = platform.nanos();
      if (mayHaveThread) {
        wake.run();
      }
    }
    while (true) {
      try (var _ = monitor.enter()) {
        if (backlog.isEmpty()
            || platform.nanos() - progressNanos >= CLOSING_NANOS
            || platform.nanos() - end >= 0
            || Thread.currentThread().isInterrupted()) {
          backlog.clear();
          return;
        }
      }
      LockSupport.parkNanos(1_000_000);
    }
  }
}

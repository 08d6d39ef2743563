package io.election.client.lease.internal;

import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.internal.BargingMonitor;
import io.election.client.partition.HolderList;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the records and the fence rows that keys have left, for the locks that this process uses
 * (rules Y5, Y6). It makes one request at a time, on a thread that nothing waits for. Safe for use
 * by any thread.
 */
public final class KeySweep {
  private static final int ROWS_IN_BATCH = 200;

  /** So many sweeps fit into one interval while a backlog lasts. */
  private static final int SWEEPS_OF_BACKLOG = 20;

  /** A list that takes less than this part of an interval may be twice as long the next time. */
  private static final int QUICK_LISTS_IN_INTERVAL = 8;

  /** Fewer failures in a row may be an outage, which the client reports anyway. */
  private static final int FAILURES_BEFORE_WARNING = 3;

  /** Each failure doubles the pause. After so many, only a new use causes another attempt. */
  private static final int MOST_FAILURES = 6;

  /** The client's side. */
  public interface Client {
    /** Lists the holders of the names under a prefix. Blocks. */
    HolderList holders(String prefix) throws LeaseException;

    /** Returns the length of a lease, which is also the interval of the sweeps. */
    long leaseNanos();

    /** Returns whether the client is closing, so that no further request may begin. */
    boolean isClosing();

    /** Has {@link #turn} called soon. */
    void wake();
  }

  /**
   * The rows of one lock in one table.
   *
   * @param fences null for the records
   */
  private record Target(String lock, @Nullable FenceStore fences) {}

  private interface Step {
    void run() throws LeaseException;
  }

  private interface Deletion<T> {
    void delete(List<T> batch) throws LeaseException;
  }

  private final Client client;
  private final @Nullable KeyRecords<?> records;
  private final LongSupplier clock;
  private final Executor executor;

  private final BargingMonitor monitor = new BargingMonitor();

  // Guarded by the monitor.
  private final Map<Target, Sweep> sweeps = new LinkedHashMap<>();
  private boolean hasWarnedOfRefusal;
  private boolean hasWarnedOfFailures;
  private boolean isRunning;

  /**
   * Sends nothing before a key is used.
   *
   * @param records null if the server keeps nothing of a free name
   * @param clock monotonic nanoseconds
   */
  public KeySweep(
      Client client, @Nullable KeyRecords<?> records, LongSupplier clock, Executor executor) {
    this.client = client;
    this.records = records;
    this.clock = clock;
    this.executor = executor;
  }

  /** Notes that the client asks for a key, or gives it up. */
  public void used(String key) {
    if (records != null) {
      note(new Target(KeyedNames.lockOf(key), null));
    }
  }

  /** Notes that the row of a key may have been written. */
  public void raised(String key, FenceStore fences) {
    note(new Target(KeyedNames.lockOf(key), fences));
  }

  private void note(Target target) {
    try (var _ = monitor.enter()) {
      if (records == null || !records.hasMark(KeyRecords.Private.class)) {
        Sweep sweep = sweeps.get(target);
        if (sweep == null || !sweep.isWanted()) {
          client.wake();
        }
        sweeps.computeIfAbsent(target, Sweep::new).usedNanos = clock.getAsLong();
      }
    }
  }

  /** Begins a sweep if one is due, and returns the time of the next turn. Never blocks. */
  public long turn() {
    try (var _ = monitor.enter()) {
      if (isRunning || sweeps.isEmpty() || client.isClosing()) {
        return Long.MAX_VALUE;
      }
      Sweep next =
          sweeps.values().stream()
              .filter(Sweep::isWanted)
              .min(Comparator.comparingLong(sweep -> sweep.dueNanos))
              .orElse(null);
      long now = clock.getAsLong();
      if (next == null || now < next.dueNanos) {
        return next == null ? Long.MAX_VALUE : next.dueNanos;
      }
      next.beganNanos = now;
      next.dueNanos = now + client.leaseNanos();
      isRunning = true;
      try {
        executor.execute(next::run);
        return Long.MAX_VALUE;
      } catch (RuntimeException | Error noThread) {
        isRunning = false;
        return next.dueNanos;
      }
    }
  }

  /** The repeated sweep of one target. */
  private final class Sweep {
    private final Target target;
    private final String prefix;
    private long usedNanos;
    private long beganNanos;
    private long dueNanos = clock.getAsLong();
    private int failures;

    /** The length of the next list. It falls after a failure, which a slow server may cause. */
    private int most = KeyedNames.MOST_LISTED;

    /** Whether the last list has failed, or may have left rows out. */
    private volatile boolean hasBacklog;

    /** A refused deletion. Nothing is listed until it succeeds, since the table keeps growing. */
    private @Nullable Step refused;

    Sweep(Target target) {
      this.target = target;
      this.prefix = KeyedNames.PREFIX + target.lock() + "=";
    }

    boolean isWanted() {
      return failures < MOST_FAILURES || usedNanos > beganNanos;
    }

    void run() {
      try {
        if (refused != null) {
          refused.run();
          refused = null;
        }
        FenceStore fences = target.fences();
        succeeded(
            fences == null ? sweepRecords(Objects.requireNonNull(records)) : sweepFences(fences));
      } catch (LeaseException | RuntimeException failure) {
        most = Math.max(ROWS_IN_BATCH, most / 4);
        failed(failure);
      } finally {
        try (var _ = monitor.enter()) {
          isRunning = false;
        }
        client.wake();
      }
    }

    /** Returns whether it has found any. */
    private <R> boolean sweepRecords(KeyRecords<R> table) throws LeaseException {
      long sinceNanos = clock.getAsLong();
      hasBacklog = true;
      List<R> listed = table.list(prefix, most);
      noteList(listed.size(), sinceNanos);
      inBatches(listed, table::sweep);
      hurryIfBacklog();
      return !listed.isEmpty();
    }

    /** Returns whether it has found any. */
    private boolean sweepFences(FenceStore fences) throws LeaseException {
      if (hasBacklogOfRecords()) {
        // No list of the holders would be complete.
        return true;
      }
      long sinceNanos = clock.getAsLong();
      // Y6: the grant that has raised one of these rows is in the later list, or over.
      Map<String, Long> rows = fences.tokensOfKeys(prefix, most);
      noteList(rows.size(), sinceNanos);
      if (rows.isEmpty() || client.isClosing()) {
        return false;
      }
      Set<String> held = held();
      if (held != null) {
        inBatches(
            rows.keySet().stream().filter(key -> !held.contains(key)).toList(),
            batch -> {
              Map<String, Long> unheld = new HashMap<>();
              batch.forEach(key -> unheld.put(key, rows.get(key)));
              fences.delete(unheld);
            });
        hurryIfBacklog();
      }
      return true;
    }

    private boolean hasBacklogOfRecords() {
      try (var _ = monitor.enter()) {
        Sweep ofRecords = sweeps.get(new Target(target.lock(), null));
        return ofRecords != null && ofRecords.hasBacklog;
      }
    }

    private void noteList(int rows, long sinceNanos) {
      hasBacklog = rows >= most;
      if (clock.getAsLong() - sinceNanos < client.leaseNanos() / QUICK_LISTS_IN_INTERVAL) {
        most = Math.min(KeyedNames.MOST_LISTED, 2 * most);
      }
    }

    private void hurryIfBacklog() {
      if (hasBacklog) {
        try (var _ = monitor.enter()) {
          dueNanos = clock.getAsLong() + client.leaseNanos() / SWEEPS_OF_BACKLOG;
        }
      }
    }

    /** Returns null if the server does not know all holders yet. */
    private @Nullable Set<String> held() throws LeaseException {
      if (records == null) {
        HolderList list = client.holders(prefix);
        return list.isComplete() ? list.holders().keySet() : null;
      }
      return records.held(prefix);
    }

    /** Leaves the rest to the next sweep after one interval. */
    private <T> void inBatches(List<T> rows, Deletion<T> deletion) throws LeaseException {
      long sinceNanos = clock.getAsLong();
      List<T> all = new ArrayList<>(rows);
      // Replicas that sweep at once should not all begin with the same rows.
      Collections.rotate(all, Long.hashCode(sinceNanos));
      for (int from = 0; from < all.size() && mayGoOn(sinceNanos); from += ROWS_IN_BATCH) {
        List<T> batch = List.copyOf(all.subList(from, Math.min(all.size(), from + ROWS_IN_BATCH)));
        try {
          deletion.delete(batch);
        } catch (LeaseException failure) {
          refused = failure.isPermanent() ? () -> deletion.delete(batch) : null;
          throw failure;
        }
      }
    }

    private boolean mayGoOn(long sinceNanos) {
      return !client.isClosing() && clock.getAsLong() - sinceNanos < client.leaseNanos();
    }

    private void succeeded(boolean hasFoundRows) {
      try (var _ = monitor.enter()) {
        failures = 0;
        // The write of a recent use may still have been on its way.
        if (!hasFoundRows && beganNanos - usedNanos >= client.leaseNanos()) {
          sweeps.remove(target);
        }
      }
    }

    private void failed(Exception failure) {
      boolean isPermanent = failure instanceof LeaseException refusal && refusal.isPermanent();
      try (var _ = monitor.enter()) {
        failures = isPermanent ? MOST_FAILURES : Math.min(failures + 1, MOST_FAILURES);
        dueNanos = clock.getAsLong() + (client.leaseNanos() << (failures - 1));
        boolean hasWarned = isPermanent ? hasWarnedOfRefusal : hasWarnedOfFailures;
        if (hasWarned || failures < FAILURES_BEFORE_WARNING || client.isClosing()) {
          return;
        }
        hasWarnedOfRefusal |= isPermanent;
        hasWarnedOfFailures |= !isPermanent;
      }
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the records of unused keys are not deleted: "
                  + Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }
  }
}

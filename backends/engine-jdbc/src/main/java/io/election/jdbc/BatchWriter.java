package io.election.jdbc;

import io.election.api.internal.KeyedNames;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes many rows in few statements, so that each name fails alone. A statement fails as a whole,
 * so a batch that fails is halved until the row is found. That row is then written by itself, after
 * all others, until it succeeds.
 */
final class BatchWriter {

  /** The most rows of one statement. */
  static final int MOST_ROWS = 1000;

  /** The most statements that one call spends on rows that fail. */
  private static final int MOST_EXTRA_WRITES = 32;

  private static final int MOST_SUSPECTS = 10_000;

  /** The statements, which are either all inserts or all updates. */
  interface Rows {

    /**
     * Writes them in one statement, and returns the names that were written.
     *
     * @throws SQLException if a single row may be the cause
     */
    Set<String> write(List<Stored> batch) throws SQLException, LeaseException;

    Map<String, Stored> read(List<String> names) throws LeaseException;
  }

  private final Rows rows;
  private final LongSupplier clock;
  private final long extraNanos;

  /** The names that failed alone, the one that was tried longest ago first. Guarded by itself. */
  private final Map<String, LeaseException> suspects = new LinkedHashMap<>();

  /**
   * Rows for one statement.
   *
   * @param earlier why these rows failed before; null at the first attempt
   */
  private record Batch(List<Stored> writes, @Nullable LeaseException earlier) {}

  /**
   * Makes a writer.
   *
   * @param extraNanos how long one call may spend on rows that fail
   */
  BatchWriter(Rows rows, LongSupplier clock, long extraNanos) {
    this.rows = rows;
    this.clock = clock;
    this.extraNanos = extraNanos;
  }

  static boolean isInsert(Stored write) {
    return write.version().equals(LeaseRecords.NO_VERSION);
  }

  static <T> List<List<T>> inParts(List<T> all) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += MOST_ROWS) {
      parts.add(all.subList(from, Math.min(all.size(), from + MOST_ROWS)));
    }
    return parts;
  }

  WriteResults writeAll(List<Stored> writes) throws LeaseException {
    WriteResults results = new WriteResults(new HashSet<>(), new LinkedHashMap<>());
    Deque<Batch> batches = batches(writes);
    long extraSpentNanos = 0;
    int extraWrites = 0;
    while (!batches.isEmpty()) {
      Batch batch = batches.removeFirst();
      LeaseException earlier = batch.earlier();
      if (earlier != null && (extraWrites >= MOST_EXTRA_WRITES || extraSpentNanos >= extraNanos)) {
        fail(batch, earlier, results);
        continue;
      }
      long start = clock.getAsLong();
      try {
        write(batch.writes(), batches, results);
      } catch (LeaseException failure) {
        if (results.written().isEmpty()) {
          throw failure;
        }
        fail(batch, failure, results);
        batches.forEach(untried -> fail(untried, failure, results));
        break;
      }
      if (earlier != null) {
        extraWrites++;
        extraSpentNanos += clock.getAsLong() - start;
      }
    }
    synchronized (suspects) {
      results.written().forEach(suspects::remove);
    }
    return results;
  }

  /** All replicas write in the order of names, so they cannot deadlock. */
  private Deque<Batch> batches(List<Stored> writes) {
    Map<String, Stored> unsuspected = new HashMap<>();
    writes.forEach(write -> unsuspected.put(write.record().name(), write));
    Deque<Batch> alone = new ArrayDeque<>();
    synchronized (suspects) {
      suspects.forEach(
          (name, cause) -> {
            Stored write = unsuspected.remove(name);
            if (write != null) {
              alone.add(new Batch(List.of(write), cause));
            }
          });
    }
    Deque<Batch> batches = new ArrayDeque<>();
    for (boolean isInsert : new boolean[] {false, true}) {
      List<Stored> sorted =
          unsuspected.values().stream()
              .filter(write -> isInsert(write) == isInsert)
              .sorted(Comparator.comparing(write -> write.record().name()))
              .toList();
      inParts(sorted).forEach(part -> batches.add(new Batch(part, null)));
    }
    batches.addAll(alone);
    return batches;
  }

  private void write(List<Stored> writes, Deque<Batch> batches, WriteResults results)
      throws LeaseException {
    try {
      results.written().addAll(rows.write(writes));
      for (Stored skipped : unchanged(writes, results)) {
        String name = skipped.record().name();
        // The row that has refused the insert of a key may be swept already.
        boolean isLookalike = isInsert(skipped) && !KeyedNames.isKey(name);
        results
            .failed()
            .put(name, isLookalike ? SqlFailures.lookalike(name) : SqlFailures.locked(name, null));
      }
    } catch (SQLException failure) {
      List<Stored> rest = unchanged(writes, results);
      if (writes.size() == 1 && rest.size() == 1) {
        String name = rest.get(0).record().name();
        if (KeyedNames.isKey(name) && SqlFailures.isOfRace(failure)) {
          results.failed().put(name, SqlFailures.locked(name, failure));
          return;
        }
        LeaseException cause = SqlFailures.ofRow(name, failure);
        results.failed().put(name, cause);
        suspect(name, cause);
        return;
      }
      LeaseException cause = SqlFailures.of(failure);
      int half = rest.size() / 2;
      for (List<Stored> part : List.of(rest.subList(half, rest.size()), rest.subList(0, half))) {
        if (!part.isEmpty()) {
          batches.addFirst(new Batch(part, cause));
        }
      }
    }
  }

  /** The rows that were not written and that nobody else has written either. */
  private List<Stored> unchanged(List<Stored> writes, WriteResults results) throws LeaseException {
    List<Stored> rest =
        writes.stream()
            .filter(write -> !results.written().contains(write.record().name()))
            .toList();
    if (rest.isEmpty()) {
      return rest;
    }
    Map<String, Stored> found = rows.read(Dialect.names(rest));
    return rest.stream()
        .filter(
            write -> {
              Stored now = found.get(write.record().name());
              return write.version().equals(now == null ? LeaseRecords.NO_VERSION : now.version());
            })
        .toList();
  }

  private void suspect(String name, LeaseException cause) {
    synchronized (suspects) {
      suspects.remove(name);
      suspects.put(name, cause);
      if (suspects.size() > MOST_SUSPECTS) {
        suspects.remove(suspects.keySet().iterator().next());
      }
    }
  }

  private static void fail(Batch batch, LeaseException cause, WriteResults results) {
    for (String name : Dialect.names(batch.writes())) {
      if (!results.written().contains(name)) {
        results.failed().put(name, cause);
      }
    }
  }
}

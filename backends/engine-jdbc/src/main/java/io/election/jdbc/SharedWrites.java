package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.election.api.lease.LeaseException;
import io.election.api.thread.internal.BargingMonitor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Lets concurrent writes of different rows share a statement and its commit (rule G28). One
 * statement is under way at a time, and the next takes the rows that have come meanwhile.
 *
 * @param <R> a row
 */
final class SharedWrites<R> {

  /** Writes rows atomically, and waits for no locked row. */
  interface Statement<R> {

    /**
     * Returns the names that were written.
     *
     * @param rows have different names, and are in their order
     */
    Set<String> write(List<R> rows) throws SQLException, LeaseException;
  }

  private record Write<R>(String name, R row, CompletableFuture<Boolean> isWritten) {}

  private final Statement<R> statement;
  private final Executor background;
  private final Duration patience;

  private final BargingMonitor monitor = new BargingMonitor();

  // Guarded by the monitor.
  private final List<Write<R>> waiting = new ArrayList<>();
  private boolean isWriting;

  /**
   * Makes a writer.
   *
   * @param background runs the shared statements, so that no caller's interrupt fails another
   * @param patience how long a row waits for its statement to begin
   */
  SharedWrites(Statement<R> statement, Executor background, Duration patience) {
    this.statement = statement;
    this.background = background;
    this.patience = patience;
  }

  /**
   * Writes a row. After an exception it is unknown whether the row was written.
   *
   * @return false if it was certainly not written, perhaps because of another row. The caller then
   *     writes it alone, which also finds the cause
   */
  boolean write(String name, R row) throws SQLException, LeaseException {
    return !writeAll(Map.of(name, row)).isEmpty();
  }

  /** The same for several rows, by name. Returns the names that were written. */
  Set<String> writeAll(Map<String, R> rows) throws SQLException, LeaseException {
    List<Write<R>> own = new ArrayList<>();
    new TreeMap<>(rows)
        .forEach((name, row) -> own.add(new Write<>(name, row, new CompletableFuture<>())));
    if (!waitsForAnother(own)) {
      try {
        run(own);
      } finally {
        handOver();
      }
    }
    Set<String> written = new HashSet<>();
    try {
      for (Write<R> write : own) {
        if (await(write)) {
          written.add(write.name());
        }
      }
    } finally {
      own.stream().filter(write -> !write.isWritten().isDone()).forEach(this::withdraw);
    }
    return written;
  }

  private boolean waitsForAnother(List<Write<R>> writes) {
    try (var _ = monitor.enter()) {
      if (isWriting) {
        waiting.addAll(writes);
        return true;
      }
      isWriting = true;
      return false;
    }
  }

  private void handOver() {
    Collection<Write<R>> next = takeWaiting();
    try {
      if (!next.isEmpty()) {
        background.execute(() -> drain(next, this::run));
      }
    } catch (RuntimeException | Error noThread) {
      drain(next, this::leaveToCallers);
    }
  }

  private void drain(Collection<Write<R>> first, Consumer<Collection<Write<R>>> action) {
    for (var batch = first; !batch.isEmpty(); batch = takeWaiting()) {
      action.accept(batch);
    }
  }

  private void leaveToCallers(Collection<Write<R>> batch) {
    batch.forEach(write -> write.isWritten().complete(false));
  }

  /** A second write of a name stays for the next statement, since the result is by name. */
  private Collection<Write<R>> takeWaiting() {
    try (var _ = monitor.enter()) {
      Map<String, Write<R>> byName = new TreeMap<>();
      Iterator<Write<R>> writes = waiting.iterator();
      while (writes.hasNext() && byName.size() < BatchWriter.MOST_ROWS) {
        Write<R> write = writes.next();
        if (!byName.containsKey(write.name())) {
          byName.put(write.name(), write);
          writes.remove();
        }
      }
      isWriting = !byName.isEmpty();
      return byName.values();
    }
  }

  private void run(Collection<Write<R>> batch) {
    try {
      Set<String> written = statement.write(batch.stream().map(Write::row).toList());
      batch.forEach(write -> write.isWritten().complete(written.contains(write.name())));
    } catch (SQLException | LeaseException | RuntimeException | Error failure) {
      if (failure instanceof SQLException refusal && SqlFailures.isRolledBack(refusal)) {
        leaveToCallers(batch);
      } else {
        batch.forEach(write -> write.isWritten().completeExceptionally(failure));
      }
    }
  }

  private boolean await(Write<R> write) throws SQLException, LeaseException {
    try {
      try {
        return write.isWritten().get(patience.toNanos(), NANOSECONDS);
      } catch (TimeoutException late) {
        if (withdraw(write)) {
          throw SqlFailures.overdueTurn(patience);
        }
        // Its statement has deadlines of its own.
        return write.isWritten().get();
      }
    } catch (InterruptedException interrupted) {
      throw SqlFailures.interrupted(interrupted);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof SQLException failure) {
        throw failure;
      } else if (failed.getCause() instanceof LeaseException failure) {
        throw failure;
      }
      throw SqlFailures.ofDataSource(failed);
    }
  }

  private boolean withdraw(Write<R> write) {
    try (var _ = monitor.enter()) {
      return waiting.remove(write);
    }
  }
}

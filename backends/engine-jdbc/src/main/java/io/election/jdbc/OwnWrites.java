package io.election.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The writes that one process has under way. A client may renew, release and acquire a name at the
 * same time, so a row's lock can be its own. Safe for use by any thread.
 */
final class OwnWrites {
  private record Rows(Set<String> names, CountDownLatch ended) {}

  private final Set<Write> underWay = new HashSet<>();
  private final Duration patience;

  /**
   * Makes an empty list.
   *
   * @param patience how long one write waits for the others
   */
  OwnWrites(Duration patience) {
    this.patience = patience;
  }

  /** Notes a write of these rows, until it is closed. */
  synchronized Write begin(Collection<String> names) {
    Write write = new Write(new Rows(new HashSet<>(names), new CountDownLatch(1)));
    for (Write other : underWay) {
      other.beside.add(write.rows);
      write.beside.add(other.rows);
    }
    underWay.add(write);
    return write;
  }

  /** One write, and those that were under way beside it. */
  final class Write implements AutoCloseable {
    private final Rows rows;
    private final List<Rows> beside = new ArrayList<>();

    private Write(Rows rows) {
      this.rows = rows;
    }

    @Override
    public void close() {
      synchronized (OwnWrites.this) {
        underWay.remove(this);
      }
      rows.ended().countDown();
    }

    /** Returns those of these rows that another write has had beside this one. */
    Set<String> shared(Collection<String> names) {
      return names.stream()
          .filter(name -> beside.stream().anyMatch(other -> other.names().contains(name)))
          .collect(Collectors.toSet());
    }

    /**
     * Waits for the other writes of these rows, and returns the rows of those that have ended. It
     * must be closed first, or two writes could wait for each other.
     */
    Set<String> awaitOthers(Collection<String> names) {
      long deadline = System.nanoTime() + patience.toNanos();
      Set<String> ended = new HashSet<>();
      try {
        for (Rows other : beside) {
          List<String> shared = names.stream().filter(other.names()::contains).toList();
          if (!shared.isEmpty()
              && other.ended().await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            ended.addAll(shared);
          }
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      return ended;
    }
  }
}

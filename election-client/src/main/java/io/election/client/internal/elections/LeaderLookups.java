package io.election.client.internal.elections;

import io.election.api.thread.internal.BargingMonitor;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up leaders on a bounded number of threads, so that an application that asks about thousands
 * of names neither floods the server nor delays renewals. Each election waits at most once.
 */
final class LeaderLookups {

  private static final int MOST_THREADS = 2;

  private final BargingMonitor monitor = new BargingMonitor();
  private final Executor executor;
  private final Consumer<LeasedElection> lookup;
  private final Set<LeasedElection> waiting = new LinkedHashSet<>();
  private int threads;

  LeaderLookups(Executor executor, Consumer<LeasedElection> lookup) {
    this.executor = executor;
    this.lookup = lookup;
  }

  void add(LeasedElection election) {
    try (var _ = monitor.enter()) {
      if (!waiting.add(election) || threads == MOST_THREADS) {
        return;
      }
      threads++;
    }
    start();
  }

  /** Drops the lookup of an election, unless it has begun. */
  void remove(LeasedElection election) {
    try (var _ = monitor.enter()) {
      waiting.remove(election);
    }
  }

  /** Drops the lookups that have not begun. */
  void clear() {
    try (var _ = monitor.enter()) {
      waiting.clear();
    }
  }

  private void start() {
    try {
      executor.execute(this::lookUpNext);
    } catch (RejectedExecutionException closedMeanwhile) {
      // A closed client follows no leader.
    } catch (OutOfMemoryError noThread) {
      try (var _ = monitor.enter()) {
        threads--;
        // The elections ask again, which starts a thread only if they are not waiting.
        waiting.clear();
      }
    }
  }

  private void lookUpNext() {
    boolean hasMore = true;
    try {
      LeasedElection next = take();
      hasMore = next != null;
      if (next != null) {
        lookup.accept(next);
      }
    } finally {
      if (hasMore) {
        start();
      }
    }
  }

  private @Nullable LeasedElection take() {
    try (var _ = monitor.enter()) {
      Iterator<LeasedElection> oldest = waiting.iterator();
      if (!oldest.hasNext()) {
        threads--;
        return null;
      }
      LeasedElection next = oldest.next();
      oldest.remove();
      return next;
    }
  }
}

package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.internal.FenceStore;
import io.election.api.log.QueuedLogger;
import io.election.tasks.internal.calls.GuardedCall;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Warns once if a fence goes on refusing a holder whose lease has since been renewed or granted
 * again. No successor in its own election can cause that. Safe for use by any thread.
 */
final class RefusedHolders {

  private record RefusedLease(long token, long endNanos) {}

  private final LongSupplier clock;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** The first refusal of each job or election since its last commit. */
  private final Map<String, RefusedLease> refusals = new ConcurrentHashMap<>();

  RefusedHolders(LongSupplier clock) {
    this.clock = clock;
  }

  /** Raises the rows of a call, and watches their refusals. */
  Fence raise(FenceStore store, String election, GuardedCall call) throws SQLException {
    // That refusal says nothing about the row.
    call.requireRunInTime();
    if (call.holdsKey()) {
      // Each key has a row and tokens of its own, and keys have no bound.
      return call.raise(store, election);
    }
    String row = call.job().map(FenceStore::rowOfJob).orElse(election);
    try {
      return new Watched(call.raise(store, election), row, call);
    } catch (NotLeaderException refusal) {
      refused(row, call);
      throw refusal;
    }
  }

  private void refused(String row, GuardedCall call) {
    // The two readings bound the lease's end, so that a pause cannot pass for a renewal.
    long before = clock.getAsLong();
    Optional<Duration> left = call.leaseLeft();
    long after = clock.getAsLong();
    if (left.isEmpty() || hasWarned.get()) {
      return;
    }
    long nanos = TimeUnit.NANOSECONDS.convert(left.get());
    RefusedLease first = refusals.putIfAbsent(row, new RefusedLease(call.token(), after + nanos));
    if (first != null
        && (call.token() > first.token() || (nanos > 0 && before + nanos - first.endNanos() > 0))
        && !hasWarned.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the fence of "
                  + row
                  + " keeps refusing this replica, although it holds the lease with token "
                  + call.token()
                  + "; either an application on another engine or cluster uses that row, so stop it, or a restore, a former engine or a test has left a higher token there, so set election.token-floor above it");
    }
  }

  /** Equal fences stay equal, so that a transaction checks them once. */
  private final class Watched implements Fence {

    private final Fence fence;
    private final String row;
    private final GuardedCall call;

    Watched(Fence fence, String row, GuardedCall call) {
      this.fence = fence;
      this.row = row;
      this.call = call;
    }

    @Override
    public void check(Connection connection) throws SQLException {
      try {
        fence.check(connection);
        refusals.remove(row);
      } catch (NotLeaderException refusal) {
        refused(row, call);
        throw refusal;
      }
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Watched watched && fence.equals(watched.fence);
    }

    @Override
    public int hashCode() {
      return fence.hashCode();
    }
  }
}

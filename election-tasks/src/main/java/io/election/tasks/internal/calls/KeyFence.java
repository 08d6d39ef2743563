package io.election.tasks.internal.calls;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The fence of a call that holds a key. A successor's row may have been swept, so a row alone
 * proves nothing, and this fence also asks the lease (rule Y2).
 */
final class KeyFence implements Fence {
  private final Fence row;
  private final String key;
  private final GuardedCall call;

  /** The rows that one hold has raised. Safe for use by any thread. */
  static final class Rows {
    private final Map<FenceStore, Fence> raised = new HashMap<>();
    private final ReentrantLock raising = new ReentrantLock();

    KeyFence raise(NameLock lock, GuardedCall call, FenceStore store) throws SQLException {
      raising.lock();
      try {
        // Y3: a second raise would bring a swept token back.
        Fence row = raised.get(store);
        if (row == null) {
          row = write(lock, call, store);
          raised.put(store, row);
        }
        KeyFence fence = new KeyFence(row, lock.name, call);
        fence.requireLease();
        return fence;
      } finally {
        raising.unlock();
      }
    }

    private static Fence write(NameLock lock, GuardedCall call, FenceStore store)
        throws SQLException {
      try {
        return store.raise(lock.name, call.token(), () -> call.lease.covers(call));
      } finally {
        lock.campaign.raised(store);
      }
    }
  }

  /** Raises the rows of several keys: together as far as the store can, and the others alone. */
  static List<KeyFence> raiseAll(List<GuardedCall> keys, FenceStore store) throws SQLException {
    raiseTogether(keys, store);
    List<KeyFence> fences = new ArrayList<>();
    for (GuardedCall key : keys) {
      NameHold hold = holdOf(key);
      fences.add(hold.fences.raise(hold.lock, key, store));
    }
    return fences;
  }

  /** All sets have one order of keys, so two threads cannot wait for each other here. */
  @SuppressWarnings("LockNotBeforeTry") // The list has each lock that was taken.
  private static void raiseTogether(List<GuardedCall> keys, FenceStore store) throws SQLException {
    List<NameHold> locked = new ArrayList<>(keys.size());
    Map<String, Long> tokens = new HashMap<>();
    try {
      for (GuardedCall key : keys) {
        NameHold hold = holdOf(key);
        hold.fences.raising.lock();
        locked.add(hold);
        if (!hold.fences.raised.containsKey(store)) {
          tokens.put(hold.lock.name, key.token());
        }
      }
      Map<String, Fence> rows = tokens.isEmpty() ? Map.of() : store.raiseUnlocked(tokens);
      for (NameHold hold : locked) {
        Fence written = rows.get(hold.lock.name);
        if (written != null) {
          hold.fences.raised.put(store, written);
        }
      }
    } finally {
      locked.forEach(hold -> hold.fences.raising.unlock());
      locked.stream()
          .filter(hold -> tokens.containsKey(hold.lock.name))
          .forEach(hold -> hold.lock.campaign.raised(store));
    }
  }

  /** An inner call of a call that was stopped belongs to no hold, but has the lease of one. */
  private static NameHold holdOf(GuardedCall key) {
    return ((CallLease.OfLock) key.lease).hold();
  }

  /** Returns the fence that checks all of these. */
  static Fence join(List<KeyFence> keys, FenceStore store) {
    return store
        .join(keys.stream().map(key -> key.row).toList())
        .<Fence>map(rows -> new AtOnce(keys, rows))
        .orElseGet(() -> new InTurn(keys));
  }

  /** Y2: it asks each lease before and after the one check of all rows. */
  private record AtOnce(List<KeyFence> keys, Fence rows) implements Fence {
    @Override
    public void check(Connection connection) throws SQLException {
      keys.forEach(KeyFence::requireLease);
      rows.check(connection);
      keys.forEach(KeyFence::requireLease);
    }
  }

  /** A checked row stays locked, so its successor waits while the later rows are checked. */
  private record InTurn(List<KeyFence> keys) implements Fence {
    @Override
    public void check(Connection connection) throws SQLException {
      for (KeyFence key : keys) {
        key.check(connection);
      }
    }
  }

  private KeyFence(Fence row, String key, GuardedCall call) {
    this.row = row;
    this.key = key;
    this.call = call;
  }

  @Override
  public void check(Connection connection) throws SQLException {
    // On MySQL, the check of a swept row would lock the gap, and so stop other keys.
    requireLease();
    row.check(connection);
    // A raise that has timed out may have inserted the row again since.
    requireLease();
  }

  private void requireLease() {
    if (!call.lease.covers(call)) {
      throw new NotLeaderException(
          "the fence of " + key + " refuses the token " + call.token() + ", whose lease has ended",
          null,
          Reason.LEASE_LOST);
    }
  }

  /** Equal fences stay equal, so that a transaction checks them once. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof KeyFence fence && row.equals(fence.row);
  }

  @Override
  public int hashCode() {
    return row.hashCode();
  }
}

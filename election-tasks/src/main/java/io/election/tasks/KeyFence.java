package io.election.tasks;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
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

    synchronized Fence raise(NameLock lock, GuardedCall call, FenceStore store)
        throws SQLException {
      // Y3: a second raise would bring a swept token back.
      Fence row = raised.get(store);
      if (row == null) {
        row = write(lock, call, store);
        raised.put(store, row);
      }
      KeyFence fence = new KeyFence(row, lock.name, call);
      fence.requireLease();
      return fence;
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

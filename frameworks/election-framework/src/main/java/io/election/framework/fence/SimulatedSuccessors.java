package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Refuses the calls of a test that has {@link SeparateFences}, and simulates a successor in a
 * shared row. The test may write a higher token there, or add to the row as if it had the call's
 * token.
 */
final class SimulatedSuccessors {

  /** Gives the test a row to update. It refuses no engine's token, even after many additions. */
  private static final long PLACEHOLDER = -1_000_000_000_000_000_000L;

  /** The value of a shared row when it last admitted a new token. */
  private record Admission(long stored, long token) {}

  private final FenceStore table;
  private final Map<String, Admission> admissions = new ConcurrentHashMap<>();

  SimulatedSuccessors(FenceStore table) {
    this.table = table;
  }

  /** Returns a fence that checks the shared row of this name after the separate one. */
  Fence watch(String name, long token, Fence separate) throws SQLException {
    Admission last = admissions.get(name);
    Optional<Long> stored = table.token(name, null);
    if (last == null || last.token() != token || stored.isEmpty()) {
      requireNone(name, token, stored);
      if (stored.isEmpty()) {
        table.exclude(name, PLACEHOLDER);
      }
      admissions.put(name, new Admission(stored.orElse(PLACEHOLDER), token));
    }
    return new BothRows(this, name, token, separate);
  }

  private void requireNone(String name, long token, Optional<Long> stored) {
    if (stored.isEmpty()) {
      admissions.remove(name);
    } else if (!FencesOfTests.isLeftOver(name, stored.get())
        && isAbove(name, stored.get(), token)) {
      throw new NotLeaderException(
          "the fence of "
              + name
              + " refuses the token "
              + token
              + ", because a successor has begun; if this test has not raised that row, give it a database of its own",
          null,
          Reason.LEASE_LOST);
    }
  }

  private boolean isAbove(String name, long stored, long token) {
    Admission last = admissions.get(name);
    // Only the increase counts where the row's value is unrelated to this test's tokens.
    return (last != null && (stored < 0 || last.stored() > last.token()))
        ? stored - last.stored() > token - last.token()
        : stored > token;
  }

  private record BothRows(SimulatedSuccessors successors, String name, long token, Fence separate)
      implements Fence {

    @Override
    public void check(Connection connection) throws SQLException {
      try {
        separate.check(connection);
        successors.requireNone(name, token, successors.table.token(name, connection));
      } catch (SQLException failure) {
        // Above read committed, a successor shows as a serialization failure.
        if ("40001".equals(failure.getSQLState())) {
          successors.requireNone(name, token, successors.table.token(name, null));
        }
        throw failure;
      }
    }
  }
}

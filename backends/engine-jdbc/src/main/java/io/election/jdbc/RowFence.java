package io.election.jdbc;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.TokenNotSeenException;
import io.election.api.lease.LeaseException;
import io.election.jdbc.TableSetup.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Checks one row of the {@link FenceTable} in a transaction of the application (rule X2). */
record RowFence(FenceTable fences, Table table, String name, long token) implements Fence {

  /** Has PostgreSQL end a transaction that freezes after its check. A shorter limit stays. */
  static final String IDLE_LIMIT =
      "CASE WHEN current_setting('idle_in_transaction_session_timeout')::interval"
          + " NOT BETWEEN '1ms' AND '10s'"
          + " THEN set_config('idle_in_transaction_session_timeout', '10s', true) END";

  @Override
  public void check(Connection connection) throws SQLException {
    if (!needsCheck(connection)) {
      return;
    }
    try {
      requireOwn(lock(connection));
    } catch (SQLException failure) {
      fences.forget(name);
      // Above read committed, a successor shows as a serialization failure, as other conflicts do.
      if (SqlFailures.isOfRace(failure)) {
        try {
          requireLatest(fences.stored(table, name), () -> false);
        } catch (LeaseException unknown) {
          failure.addSuppressed(unknown);
        }
      }
      throw failure;
    }
  }

  /** Returns false for a transaction that cannot write, and throws if there is none. */
  boolean needsCheck(Connection connection) throws SQLException {
    if (connection.getAutoCommit() && !isInXaTransaction(connection)) {
      throw new SQLException(
          "the fence of "
              + name
              + " needs a transaction, but the connection is in auto-commit mode",
          "25000");
    }
    return !refusesLocks(connection);
  }

  /** Refuses the transaction unless the row that it has locked has this token. */
  void requireOwn(Optional<Long> seen) throws SQLException {
    // The row has had this token, so no reset of the tokens explains a higher one.
    requireLatest(seen, () -> false);
    if (!seen.equals(Optional.of(token))) {
      throw new TokenNotSeenException(
          "the transaction is older than the fence of "
              + name
              + ", or that row of "
              + table.shown()
              + " was reset; repeat the call");
    }
  }

  /** Returns the token that a check would see. */
  Optional<Long> read(Connection connection) throws SQLException {
    return refusesLocks(connection) ? Optional.empty() : lock(connection);
  }

  private Optional<Long> lock(Connection connection) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(lockingQuery())) {
      query.setString(1, name);
      return highest(query);
    }
  }

  /** H2 has no shared row lock. */
  private String lockingQuery() {
    String row = " FROM " + table.sql() + " WHERE name = ?";
    if (table.dialect() instanceof PostgreSqlDialect) {
      return "SELECT token, " + IDLE_LIMIT + row + " FOR SHARE";
    }
    return "SELECT token"
        + row
        + (table.dialect() instanceof MySqlDialect ? " LOCK IN SHARE MODE" : " FOR UPDATE");
  }

  /** JDBC's flag is only a hint, so the server must confirm that the transaction cannot write. */
  private boolean refusesLocks(Connection connection) throws SQLException {
    if (!(table.dialect() instanceof PostgreSqlDialect && connection.isReadOnly())) {
      return false;
    }
    try (PreparedStatement query = connection.prepareStatement("SHOW transaction_read_only")) {
      return DatabaseCall.firstColumn(query).contains("on");
    }
  }

  /**
   * Except for H2's, drivers may report auto-commit during XA. Only a transaction keeps a
   * savepoint.
   */
  private boolean isInXaTransaction(Connection connection) throws SQLException {
    if (table.dialect() instanceof H2Dialect) {
      return false;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("SAVEPOINT election_fence");
      statement.execute("RELEASE SAVEPOINT election_fence");
      return true;
    } catch (SQLException failure) {
      if (SqlFailures.lacksTransaction(failure)) {
        return false;
      }
      throw failure;
    }
  }

  static Optional<Long> highest(PreparedStatement query) throws SQLException {
    return DatabaseCall.firstColumn(query).stream().map(Long::valueOf).max(Long::compare);
  }

  /**
   * Refuses this token if the row has a higher one.
   *
   * @param mayBeReset whether the row may be from before a reset of the election's tokens
   */
  void requireLatest(Optional<Long> stored, BooleanSupplier mayBeReset) {
    if (stored.isPresent() && stored.get() > token) {
      throw new NotLeaderException(
          "the fence of "
              + name
              + " refuses the token "
              + token
              + ", because a successor has begun with "
              + stored.get()
              + (mayBeReset.getAsBoolean()
                  ? "; if the election's tokens were reset instead, set election.token-floor above that"
                  : ""),
          null,
          Reason.LEASE_LOST);
    }
  }
}

package io.election.jdbc;

import io.election.api.Fence;
import io.election.api.lease.LeaseException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the rows of several keys in one table of PostgreSQL with one statement (rule X2). */
record RowFences(List<RowFence> rows) implements Fence {

  @Override
  public void check(Connection connection) throws SQLException {
    RowFence first = rows.getFirst();
    if (!first.needsCheck(connection)) {
      return;
    }
    List<String> names = rows.stream().map(RowFence::name).toList();
    try {
      Map<String, Long> seen = lock(connection, names);
      for (RowFence row : rows) {
        row.requireOwn(Optional.ofNullable(seen.get(row.name())));
      }
    } catch (SQLException failure) {
      // Above read committed, a successor shows as a serialization failure, as other conflicts do.
      if (SqlFailures.isOfRace(failure)) {
        try {
          Map<String, Long> stored = first.fences().stored(first.table(), names);
          rows.forEach(
              row -> row.requireLatest(Optional.ofNullable(stored.get(row.name())), () -> false));
        } catch (LeaseException unknown) {
          failure.addSuppressed(unknown);
        }
      }
      throw failure;
    }
  }

  private Map<String, Long> lock(Connection connection, List<String> names) throws SQLException {
    String sql =
        "SELECT name, token, "
            + RowFence.IDLE_LIMIT
            + " FROM "
            + rows.getFirst().table().sql()
            + " WHERE name = ANY (?::text[]) FOR SHARE";
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      query.setArray(1, connection.createArrayOf("text", names.toArray(String[]::new)));
      return FenceTable.tokens(query);
    }
  }
}

package io.election.jdbc;

import io.election.api.internal.LeaseHolders;
import io.election.api.lease.LeaseException;
import io.election.jdbc.TableSetup.Table;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

/** Reads the holders in a lease table. It creates no table. Safe for use by several threads. */
final class TableHolders implements LeaseHolders {

  private final DatabaseThreads threads;
  private final TableSetup setup;
  private volatile boolean hasFoundTable;

  TableHolders(DataSource database, Duration ttl, JdbcOptions options) {
    threads = new DatabaseThreads(database, JdbcTimeouts.of(ttl));
    setup = new TableSetup(TableKind.LEASES, threads, options, MigrationWait.byClassPath(), ttl);
  }

  @Override
  public List<Holder> of(List<String> names) throws LeaseException {
    Table table = setup.look().orElse(null);
    hasFoundTable = table != null;
    return table == null ? List.of() : in(threads, table, names);
  }

  @Override
  public boolean hasFoundTable() {
    return hasFoundTable;
  }

  /** A table that this user may not read, that is gone, or that has no leases, has no holder. */
  static List<Holder> in(DatabaseThreads threads, Table table, List<String> names)
      throws LeaseException {
    List<Holder> holders = new ArrayList<>();
    try {
      for (List<String> part : BatchWriter.inParts(names)) {
        holders.addAll(threads.call(call -> read(call, table, part)));
      }
    } catch (SQLException failure) {
      if (!SqlFailures.isDenied(failure)
          && !SqlFailures.isMissingTable(failure)
          && !SqlFailures.lacksColumn(failure)) {
        throw SqlFailures.of(failure, TableKind.LEASES.contents());
      }
    }
    return holders;
  }

  private static List<Holder> read(DatabaseCall call, Table table, List<String> names)
      throws SQLException {
    // A name that the database cannot encode has no row, and would fail the query of all others.
    List<String> stored =
        table
            .dialect()
            .read(call, "SELECT name FROM " + table.sql(), names, DatabaseCall::firstColumn);
    List<String> present = names.stream().filter(Set.copyOf(stored)::contains).toList();
    if (present.isEmpty()) {
      return List.of();
    }
    // A holder with many names renews only the row of its session.
    String sql =
        "SELECT w.name, w.holder, SUM(r.beat), MIN(r.ttl_millis) FROM "
            + table.sql()
            + " w JOIN "
            + table.sql()
            + " r ON r.holder = w.holder WHERE w.name IN ("
            + Dialect.repeated("?", present.size(), ", ")
            + ") GROUP BY w.name, w.holder ORDER BY w.name";
    return table.dialect().query(call, sql, present, TableHolders::rows);
  }

  private static List<Holder> rows(PreparedStatement query) throws SQLException {
    List<Holder> holders = new ArrayList<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        holders.add(
            new Holder(
                rows.getString(1),
                rows.getString(2),
                // The beats of a few keys overflow a long, whose low bits still show each write.
                rows.getBigDecimal(3).toBigInteger().longValue(),
                Duration.ofMillis(rows.getLong(4))));
      }
    }
    return holders;
  }

  @Override
  public void close() {
    threads.close();
  }
}

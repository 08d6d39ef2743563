package io.election.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Finds the table in PostgreSQL if the pool sets a schema and does not commit it. An early rollback
 * then resets a connection to the search path of its login. Spring Boot causes one when it has a
 * {@code schema.sql}. All replicas must choose the same table, whichever connection they get.
 */
final class UncommittedSchema {

  private static final String PATH = " FROM pg_catalog.pg_settings WHERE name = 'search_path'";

  private static final String ON_PATH_OF_LOGIN =
      "SELECT n.nspname FROM unnest(string_to_array((SELECT reset_val"
          + PATH
          + "), ',')) WITH ORDINALITY AS p(entry, place) JOIN pg_catalog.pg_namespace n"
          + " ON n.nspname = replace(btrim(p.entry, ' \"'), '$user', current_user)"
          + " JOIN pg_catalog.pg_class c ON c.relnamespace = n.oid WHERE c.relname = ?::name"
          + " AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'UPDATE')"
          + " ORDER BY p.place";

  private UncommittedSchema() {}

  /** Like {@link Dialect#schemaOf}. The connection has the pool's schema afterwards. */
  static Optional<String> schemaOf(DatabaseCall call, Dialect dialect, String name)
      throws SQLException {
    Optional<KnownPool> pool =
        call.poolWithoutAutoCommit().filter(known -> known.schema().or(known::initSql).isPresent());
    if (!(dialect instanceof PostgreSqlDialect) || pool.isEmpty()) {
      return dialect.schemaOf(call, name);
    }
    if (!call.texts("SELECT name" + PATH + " AND setting = reset_val", List.of()).isEmpty()) {
      AutoCommit.repeatSetup(call.connection(), pool.get());
    }
    Optional<String> found = dialect.schemaOf(call, name);
    if (found.isPresent()) {
      return found;
    }
    // Version 0.2.0 rolled back first, so its replicas and tokens may be in this table.
    return dialect.query(call, ON_PATH_OF_LOGIN, List.of(name), DatabaseCall::firstColumn).stream()
        .findFirst();
  }
}

package io.election.jdbc;

import io.election.client.lease.LeaseRecords.Stored;
import io.election.jdbc.DatabaseCall.Step;
import io.election.jdbc.TableSetup.Table;
import java.sql.Array;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** PostgreSQL: each read and each write is one statement, with arrays as its parameters. */
final class PostgreSqlDialect extends Dialect {

  private static final String ROWS =
      "unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::int8[], ?::int8[],"
          + " ?::int8[]) AS w("
          + COLUMNS
          + ")";

  /** A condition that is true, and makes this one transaction survive a crash of the server. */
  private static final String DURABLY =
      "(SELECT CASE current_setting('synchronous_commit') WHEN 'off'"
          + " THEN set_config('synchronous_commit', 'local', true) ELSE '' END) IS NOT NULL";

  /** Ends an insert. G12: with the column named, it fails in a table without its key. */
  private static final String UNLESS_PRESENT =
      " WHERE (SELECT set_config('lock_timeout', '"
          + INSERT_WAIT_MILLIS
          + "', true)) IS NOT NULL AND "
          + DURABLY
          + " ON CONFLICT (name) DO NOTHING RETURNING name";

  /** Unlike the information schema, this also shows tables on which the user has no rights. */
  private static final String TABLES =
      " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
          + " WHERE c.relkind IN ('r', 'p', 'v', 'f') AND c.relpersistence <> 't' AND ";

  /** Pgpool-II would send a query to a standby, which may lag. */
  private static final String ON_PRIMARY = "/*NO LOAD BALANCE*/ ";

  @Override
  String product() {
    return "PostgreSQL";
  }

  @Override
  String definition(String table, String columns) {
    return definition(table, "VARCHAR(255) COLLATE \"C\"", columns);
  }

  @Override
  String standbyQuery() {
    return "SELECT 1 WHERE current_setting('transaction_read_only') = 'on'";
  }

  @Override
  String collationRemedy(String table) {
    return "use a database in UTF8, and run ALTER TABLE "
        + table
        + " ALTER name TYPE VARCHAR(255) COLLATE \"C\"";
  }

  @Override
  Optional<String> currentSchema(DatabaseCall call) throws SQLException {
    return texts(call, "SELECT current_schema()").stream().findFirst();
  }

  @Override
  Optional<String> schemaOf(DatabaseCall call, String name) throws SQLException {
    String condition = "c.relname = ?::name AND pg_catalog.pg_table_is_visible(c.oid)";
    return texts(call, "SELECT n.nspname" + TABLES + condition, name).stream().findFirst();
  }

  @Override
  List<String> schemasWith(DatabaseCall call, String name) throws SQLException {
    return texts(call, "SELECT n.nspname" + TABLES + "c.relname = ?::name", name);
  }

  @Override
  boolean hasTables(DatabaseCall call, String schema) throws SQLException {
    // Flyway, too, takes a schema for empty that has only what an extension brought.
    String condition =
        "n.nspname = ?::name AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d"
            + " WHERE d.objid = c.oid AND d.deptype = 'e') LIMIT 1";
    return !texts(call, "SELECT c.relname" + TABLES + condition, schema).isEmpty();
  }

  @Override
  Optional<String> publicationOfNewTables(DatabaseCall call, String schema) throws SQLException {
    if (!mayReadCatalog(call, "pg_publication")) {
      return Optional.empty();
    }
    String all = "SELECT pubname FROM pg_catalog.pg_publication p WHERE puballtables";
    String ofSchema =
        " OR p.oid IN (SELECT pnpubid FROM pg_catalog.pg_publication_namespace"
            + " JOIN pg_catalog.pg_namespace n ON n.oid = pnnspid WHERE n.nspname = ?::name)";
    // PostgreSQL 15 added the publication of a schema.
    List<String> found =
        mayReadCatalog(call, "pg_publication_namespace")
            ? texts(call, all + ofSchema, schema)
            : texts(call, all);
    return found.stream().sorted().findFirst();
  }

  private boolean mayReadCatalog(DatabaseCall call, String name) throws SQLException {
    String condition =
        "n.nspname = 'pg_catalog' AND c.relname = ?::name AND has_table_privilege(c.oid, 'SELECT')";
    return !texts(call, "SELECT c.relname" + TABLES + condition, name).isEmpty();
  }

  private List<String> texts(DatabaseCall call, String sql, String... parameters)
      throws SQLException {
    return query(call, sql, List.of(parameters), DatabaseCall::firstColumn);
  }

  @Override
  <T> T query(
      DatabaseCall call, String sql, List<?> parameters, Step<PreparedStatement, T> execution)
      throws SQLException {
    return call.execute(sql.startsWith("SELECT") ? ON_PRIMARY + sql : sql, parameters, execution);
  }

  @Override
  <T> T select(
      DatabaseCall call, String all, Collection<String> names, Step<PreparedStatement, T> reader)
      throws SQLException {
    Array array = call.connection().createArrayOf("text", names.toArray(String[]::new));
    return query(call, all + " WHERE name = ANY (?::text[])", List.of(array), reader);
  }

  @Override
  boolean hasKey(DatabaseCall call, Table table) throws SQLException {
    return !texts(call, "SELECT 1 WHERE " + isKeyed(table)).isEmpty();
  }

  /**
   * Returns a condition that is false for a table without a unique index on the name alone. A view
   * has no index of its own. The server plans this for each write, and each further catalog table
   * would cost more than these functions. An empty insert with {@code ON CONFLICT} costs as little,
   * but it fires the triggers for inserts, and fails on some views and keys.
   */
  private static String isKeyed(Table table) {
    String id = "E'" + table.sql().replace("\\", "\\\\").replace("'", "''") + "'::regclass";
    return "(EXISTS (SELECT FROM pg_catalog.pg_index WHERE indrelid = "
        + id
        + " AND (indisunique AND indisvalid AND indnkeyatts = 1"
        + " AND pg_catalog.pg_get_indexdef(indexrelid, 1, false) = pg_catalog.quote_ident('name'))"
        + " IS TRUE) OR (pg_catalog.pg_identify_object('pg_catalog.pg_class'::regclass, "
        + id
        + ", 0)).type <> 'table')";
  }

  @Override
  Set<String> update(DatabaseCall call, Table table, List<Stored> writes) throws SQLException {
    return updateIf(call, table, writes, "t.beat = w.beat", ALL_ASSIGNMENTS);
  }

  @Override
  Set<String> updateIf(
      DatabaseCall call, Table table, List<Stored> rows, String condition, String assignments)
      throws SQLException {
    // As a mere filter, the condition adds no ways to join that the server would have to plan.
    String sameRow = "t.name = w.name AND (" + condition + ") IS TRUE";
    String isUnlocked =
        "EXISTS (SELECT FROM "
            + table.sql()
            + " t WHERE "
            + sameRow
            + " FOR NO KEY UPDATE SKIP LOCKED)";
    String conditions = String.join(" AND ", sameRow, isUnlocked, DURABLY, isKeyed(table));
    String sql =
        "UPDATE " + table.sql() + " t SET " + assignments.replace("@", "") + " FROM " + ROWS;
    return write(call, sql + " WHERE " + conditions + " RETURNING t.name", rows);
  }

  @Override
  Set<String> insert(DatabaseCall call, Table table, List<Stored> writes) throws SQLException {
    String sql = "INSERT INTO " + table.sql() + " (" + COLUMNS + ") SELECT w.* FROM " + ROWS;
    return write(call, sql + UNLESS_PRESENT, writes);
  }

  @Override
  int updateRows(DatabaseCall call, Table table, VersionedRows rows) throws SQLException {
    List<String> names = rows.names();
    String unlocked =
        "SELECT name FROM "
            + table.sql()
            + " WHERE "
            + VersionedRows.hasName(names.size())
            + " FOR NO KEY UPDATE SKIP LOCKED";
    // The server expects ten elements in an array, and may scan a small table for them.
    String name =
        names.size() == 1 ? "(" + unlocked + " LIMIT 1)" : "ANY (ARRAY(" + unlocked + "))";
    String conditions = " AND name = " + name + " AND " + isKeyed(table) + " AND " + DURABLY;
    String sql = "UPDATE " + table.sql() + rows.setIfVersion() + conditions + " RETURNING name";
    return written(call, sql, rows.updatedAnd(names)).size();
  }

  @Override
  int insertRows(DatabaseCall call, Table table, VersionedRows rows) throws SQLException {
    return written(call, rows.insertInto(table.sql()) + UNLESS_PRESENT, rows.inserted()).size();
  }

  @Override
  int delete(DatabaseCall call, Table table, String column, List<String> names, List<Long> values)
      throws SQLException {
    String unlocked =
        "SELECT t.name FROM unnest(?::text[], ?::int8[]) AS w(name, expected) JOIN "
            + table.sql()
            + " t ON t.name = w.name AND t."
            + column
            + " = w.expected FOR UPDATE OF t SKIP LOCKED";
    return call.update(
        "DELETE FROM " + table.sql() + " WHERE name = ANY (ARRAY(" + unlocked + "))",
        List.of(
            call.connection().createArrayOf("text", names.toArray(String[]::new)),
            call.connection().createArrayOf("int8", values.toArray(Long[]::new))));
  }

  private Set<String> write(DatabaseCall call, String sql, List<Stored> writes)
      throws SQLException {
    List<Object> parameters = new ArrayList<>();
    for (Object[] column : columns(writes)) {
      String type = parameters.size() < TEXT_COLUMNS ? "text" : "int8";
      parameters.add(call.connection().createArrayOf(type, column));
    }
    return written(call, sql, parameters);
  }

  private Set<String> written(DatabaseCall call, String sql, List<?> parameters)
      throws SQLException {
    return query(
        call,
        sql,
        parameters,
        statement -> {
          List<String> written = DatabaseCall.firstColumn(statement);
          requireReplicated(statement);
          return Set.copyOf(written);
        });
  }

  /** If somebody cancels the wait for a standby, the commit succeeds with only a warning. */
  private static void requireReplicated(PreparedStatement statement) throws SQLException {
    for (SQLWarning warning = statement.getWarnings();
        warning != null;
        warning = warning.getNextWarning()) {
      if (DriverInternals.mayBeOfReplication(warning)) {
        throw new SQLException(warning.getMessage(), warning.getSQLState(), warning);
      }
    }
  }
}

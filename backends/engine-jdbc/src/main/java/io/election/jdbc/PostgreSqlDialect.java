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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

  /** A condition that is true, and lets this one transaction end before it is on a disk. */
  private static final String LAZILY =
      "(SELECT set_config('synchronous_commit', 'off', true)) IS NOT NULL";

  /**
   * G26: another client may have read a release that a crash then undoes. If the next grant got the
   * same beat, that client's write would replace it.
   */
  private static final int BEATS_OF_LAZY_RELEASE = 1_000_000;

  private static final String WAITS_BRIEFLY =
      "(SELECT set_config('lock_timeout', '" + INSERT_WAIT_MILLIS + "', true)) IS NOT NULL";

  /** Ends an insert. G12: with the column named, it fails in a table without its key. */
  private static final String UNLESS_PRESENT =
      " WHERE "
          + WAITS_BRIEFLY
          + " AND "
          + DURABLY
          + " ON CONFLICT (name) DO NOTHING RETURNING name";

  /** Unlike the information schema, this also shows tables on which the user has no rights. */
  private static final String TABLES =
      " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
          + " WHERE c.relkind IN ('r', 'p', 'v', 'f') AND c.relpersistence <> 't' AND ";

  /** Pgpool-II would send a query to a standby, which may lag. */
  static final String ON_PRIMARY = "/*NO LOAD BALANCE*/ ";

  /**
   * Precedes a prepared statement, in its round trip and its transaction. The plan then uses the
   * key, so it stays good when a small table grows. The parameters must all have types, or the
   * driver would end the transaction between the two.
   */
  private static final String BY_KEY =
      ON_PRIMARY
          + "SELECT set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true),"
          + " set_config('plan_cache_mode', 'force_generic_plan', true);";

  private static final String HAS_NAME = " WHERE name = ANY (?::text[])";
  private static final String SAME_NAME = "t.name = w.name";
  private static final String SAME_BEAT = "t.beat = w.beat";

  /** Unlike {@link #SAME_NAME}, this leaves no plan that reads the whole index. */
  private static final String LOOKED_UP = "t.name = ANY (ARRAY[w.name])";

  private final PreparingSessions prepared = new PreparingSessions();

  /** The answer to a write and a read in one transaction. */
  record Exchange(Set<String> written, Map<String, Stored> found, boolean isReadCommitted) {}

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
    return query(call, all + HAS_NAME, List.of(array), reader);
  }

  @Override
  Map<String, Stored> read(DatabaseCall call, String table, Collection<String> names)
      throws SQLException {
    Set<String> wanted = Set.copyOf(names);
    Optional<Map<String, Stored>> found =
        prepared.admit(call)
            ? runPrepared(
                call,
                readQuery(table),
                List.of(call.connection().createArrayOf("text", names.toArray(String[]::new))),
                query -> records(query.getResultSet(), wanted::contains))
            : Optional.empty();
    return found.isPresent() ? found.get() : super.read(call, table, names);
  }

  private static String readQuery(String table) {
    return ON_PRIMARY + "SELECT " + COLUMNS + " FROM " + table + HAS_NAME;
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
    return updateIf(call, table, writes, SAME_BEAT, ALL_ASSIGNMENTS);
  }

  @Override
  Set<String> updateIf(
      DatabaseCall call, Table table, List<Stored> rows, String condition, String assignments)
      throws SQLException {
    return write(call, update(table, ROWS, condition, assignments, DURABLY), arrays(call, rows));
  }

  /**
   * G26: a lost release only lets a lease run out, and the next grant puts it on the disk. A
   * reservation (J14) may be longer than that lease, so it is durable.
   */
  @Override
  Set<String> release(DatabaseCall call, Table table, List<Stored> held) throws SQLException {
    if (held.stream()
        .map(Stored::record)
        .anyMatch(next -> !next.wanted().isEmpty() && !next.ttl().isZero())) {
      return super.release(call, table, held);
    }
    String assignments = releaseAssignments(BEATS_OF_LAZY_RELEASE);
    return write(
        call, update(table, ROWS, isReleasable(), assignments, LAZILY), arrays(call, held));
  }

  /** Returns an update for {@link #write} that skips locked rows. */
  private static UnaryOperator<String> update(
      Table table, String values, String condition, String assignments, String commit) {
    // As a mere filter, the condition adds no ways to join that the server would have to plan.
    String filter = "(" + condition + ") IS TRUE";
    String isUnlocked =
        "EXISTS (SELECT FROM "
            + table.sql()
            + " t WHERE "
            + SAME_NAME
            + " AND "
            + filter
            + " FOR NO KEY UPDATE SKIP LOCKED)";
    String start =
        "UPDATE " + table.sql() + " t SET " + assignments.replace("@", "") + " FROM " + values;
    String rest = String.join(" AND ", filter, isUnlocked, commit, isKeyed(table));
    return join -> start + " WHERE " + join + " AND " + rest + " RETURNING t.name";
  }

  @Override
  Set<String> insert(DatabaseCall call, Table table, List<Stored> writes) throws SQLException {
    return write(call, _ -> insert(table, ROWS), arrays(call, writes));
  }

  private static String insert(Table table, String rows) {
    return ("INSERT INTO " + table.sql() + " (" + COLUMNS + ") SELECT w.* FROM " + rows)
        + UNLESS_PRESENT;
  }

  /**
   * Sends a write and a read in one round trip (rule Y9). The read is a statement of its own, so at
   * read committed it sees each commit that the write has seen.
   *
   * @param writes all inserts or all updates, in the order of their names
   */
  Exchange writeThenRead(
      DatabaseCall call, Table table, List<Stored> writes, Collection<String> names)
      throws SQLException {
    boolean isInsert = BatchWriter.isInsert(writes.getFirst());
    // A wrong guess must not wait for a row that is being renewed.
    String missing =
        ("(SELECT * FROM " + ROWS)
            + (" WHERE (SELECT 1 FROM " + table.sql() + " WHERE name = w.name LIMIT 1) IS NULL) w");
    UnaryOperator<String> write =
        isInsert
            ? _ -> insert(table, missing)
            : update(table, ROWS, SAME_BEAT, ALL_ASSIGNMENTS, DURABLY);
    String reads =
        (";" + readQuery(table.sql()))
            + (";" + ON_PRIMARY + "SELECT current_setting('transaction_isolation')");
    List<Array> arrays = arrays(call, writes);
    arrays.add(call.connection().createArrayOf("text", names.toArray(String[]::new)));
    Exchange answer =
        run(call, join -> write.apply(join) + reads, arrays, results -> exchange(results, names));
    if (!isInsert && answer.written().isEmpty() && isUnchanged(writes, answer.found())) {
      TableSetup.requireKey(call, table);
    }
    return answer;
  }

  private Exchange exchange(PreparedStatement results, Collection<String> names)
      throws SQLException {
    Set<String> written = namesWritten(results);
    results.getMoreResults();
    Map<String, Stored> found = records(results.getResultSet(), Set.copyOf(names)::contains);
    results.getMoreResults();
    List<String> isolation = DatabaseCall.firstColumnOf(results.getResultSet());
    return new Exchange(written, found, isolation.contains("read committed"));
  }

  private static boolean isUnchanged(List<Stored> writes, Map<String, Stored> found) {
    return writes.stream()
        .anyMatch(
            write -> {
              Stored now = found.get(write.record().name());
              return now != null && now.version().equals(write.version());
            });
  }

  /**
   * Like {@link #insertRows} and {@link #updateRows}, but it returns the names, and its text is the
   * same for any number of rows.
   *
   * @param types of the rows' columns, by name; a value's text must be valid for its type
   */
  Set<String> writeRows(
      DatabaseCall call, Table table, VersionedRows rows, Map<String, String> types)
      throws SQLException {
    if (rows.rows().size() == 1 && !prepared.admit(call)) {
      // The server plans these in two thirds of the time.
      int count = rows.areNew() ? insertRows(call, table, rows) : updateRows(call, table, rows);
      return count == 0 ? Set.of() : Set.copyOf(rows.names());
    }
    List<Array> arrays = new ArrayList<>();
    StringBuilder casts = new StringBuilder();
    for (Map.Entry<String, String> column : types.entrySet()) {
      arrays.add(textArray(call, rows, row -> row.values().get(column.getKey())));
      casts.append("?::text[]::").append(column.getValue()).append("[], ");
    }
    arrays.add(textArray(call, rows, VersionedRow::name));
    String columns = String.join(", ", types.keySet()) + ", name";
    if (rows.areNew()) {
      String sql =
          "INSERT INTO "
              + table.sql()
              + " ("
              + columns
              + ") SELECT * FROM unnest("
              + casts
              + "?::text[])";
      return write(call, join -> sql + UNLESS_PRESENT, arrays);
    }
    arrays.add(textArray(call, rows, VersionedRow::replaces));
    String values =
        "unnest(" + casts + "?::text[], ?::text[]::int8[]) AS w(" + columns + ", replaces)";
    String assignments =
        types.keySet().stream()
            .map(each -> each + " = w." + each)
            .collect(Collectors.joining(", "));
    return write(
        call, update(table, values, "t.version = w.replaces", assignments, DURABLY), arrays);
  }

  private static Array textArray(
      DatabaseCall call, VersionedRows rows, Function<VersionedRow, @Nullable Object> column)
      throws SQLException {
    Object[] texts =
        rows.rows().stream()
            .map(row -> Objects.toString(column.apply(row), null))
            .toArray(String[]::new);
    return call.connection().createArrayOf("text", texts);
  }

  /**
   * Raises or creates the rows of keys' fences, and skips those that are locked or not lower. It
   * does not wait for the disk (rule Y10).
   *
   * @return the names whose rows have their tokens now. Calls that share a grant share its token
   */
  Set<String> raise(DatabaseCall call, Table table, List<RowFence> fences) throws SQLException {
    String row = " FROM " + table.sql() + " WHERE name = w.name";
    String stored = "(SELECT token" + row + " LIMIT 1)";
    // For NOT EXISTS, a plan could hash the whole table.
    String sql =
        "WITH w AS (SELECT * FROM unnest(?::text[], ?::int8[]) AS w(name, token)),"
            + (" raised AS (INSERT INTO " + table.sql() + " AS t (name, token) SELECT w.* FROM w")
            + (" WHERE " + WAITS_BRIEFLY + " AND " + LAZILY + " AND (" + stored + " IS NULL")
            + (" OR EXISTS (SELECT" + row + " AND token < w.token FOR NO KEY UPDATE SKIP LOCKED))")
            + " ON CONFLICT (name) DO UPDATE SET token = excluded.token"
            + " WHERE t.token < excluded.token RETURNING name)"
            + (" SELECT name FROM raised UNION ALL SELECT name FROM w WHERE token = " + stored);
    Object[] names = fences.stream().map(RowFence::name).toArray(String[]::new);
    Object[] tokens = fences.stream().map(RowFence::token).toArray(Long[]::new);
    return write(
        call,
        join -> sql,
        List.of(
            call.connection().createArrayOf("text", names),
            call.connection().createArrayOf("int8", tokens)));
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

  private List<Array> arrays(DatabaseCall call, List<Stored> writes) throws SQLException {
    List<Array> arrays = new ArrayList<>();
    for (Object[] column : columns(writes)) {
      String type = arrays.size() < TEXT_COLUMNS ? "text" : "int8";
      arrays.add(call.connection().createArrayOf(type, column));
    }
    return arrays;
  }

  /**
   * Runs a write whose text recurs, and prepares it where that is safe.
   *
   * @param sql makes the text from the condition that joins the rows {@code t} and the values
   *     {@code w}
   */
  private Set<String> write(DatabaseCall call, UnaryOperator<String> sql, List<Array> arrays)
      throws SQLException {
    return run(call, sql, arrays, PostgreSqlDialect::namesWritten);
  }

  private <T> T run(
      DatabaseCall call,
      UnaryOperator<String> sql,
      List<Array> arrays,
      Step<PreparedStatement, T> reader)
      throws SQLException {
    Optional<T> result =
        prepared.admit(call)
            ? runPrepared(call, sql.apply(LOOKED_UP), arrays, reader)
            : Optional.empty();
    return result.isPresent()
        ? result.get()
        : call.execute(
            sql.apply(SAME_NAME),
            arrays,
            statement -> {
              statement.execute();
              return reader.apply(statement);
            });
  }

  private static Set<String> namesWritten(PreparedStatement executed) throws SQLException {
    return ifReplicated(executed, DatabaseCall.firstColumnOf(executed.getResultSet()));
  }

  /**
   * Returns nothing if the server has refused the statement, and its unprepared form may work or
   * knows what to do about a value.
   *
   * @param reader gets the statement after its execution
   */
  private <T> Optional<T> runPrepared(
      DatabaseCall call, String sql, List<Array> arrays, Step<PreparedStatement, T> reader)
      throws SQLException {
    try {
      return call.executePrepared(
          BY_KEY + sql,
          arrays,
          statement -> {
            statement.execute();
            statement.getMoreResults();
            return Optional.of(reader.apply(statement));
          });
    } catch (SQLException failure) {
      // The filter allows no two statements in one text.
      if (SqlFailures.mayBeOfPreparing(failure) || DruidWall.hasRejected(failure)) {
        prepared.distrust(call);
      } else if (!SqlFailures.isOfValue(failure)) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  private Set<String> written(DatabaseCall call, String sql, List<?> parameters)
      throws SQLException {
    return query(
        call,
        sql,
        parameters,
        statement -> ifReplicated(statement, DatabaseCall.firstColumn(statement)));
  }

  /** If somebody cancels the wait for a standby, the commit succeeds with only a warning. */
  private static Set<String> ifReplicated(PreparedStatement statement, List<String> written)
      throws SQLException {
    for (SQLWarning warning = statement.getWarnings();
        warning != null;
        warning = warning.getNextWarning()) {
      if (DriverInternals.mayBeOfReplication(warning)) {
        throw new SQLException(warning.getMessage(), warning.getSQLState(), warning);
      }
    }
    return Set.copyOf(written);
  }
}

package io.election.jdbc;

import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds a table, and creates it if it is missing. Once found, it is always named with its schema: a
 * pooled connection may have another current schema each time, and two tables mean two leaders.
 */
final class TableSetup {

  private static final Logger LOG = QueuedLogger.create();
  private static final Pattern PLAIN = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_$]*");

  /** Names that differ only in case, an accent, a trailing blank or a character of four bytes. */
  private static final List<String> LOOKALIKES = List.of("a", "A", "á", "a ", "😀", "😁");

  /** In bytes. PostgreSQL cuts a longer name, which could then be that of the lease table. */
  private static final int LONGEST_NAME = 63;

  private static final long START_WAIT_MILLIS = 2000;

  /** Druid's filter loads its parser during our first statement, which may then be given up. */
  private static final int FURTHER_WAITS_FOR_DRUID = 8;

  private final TableKind kind;

  /** The table whose schema this one shares; null if it looks for its own. */
  private final @Nullable TableSetup anchor;

  private final DatabaseThreads threads;
  private final JdbcOptions options;
  private final MigrationWait migrations;

  /** Where a missing table is created: the current schema of the first connection that had one. */
  private final AtomicReference<@Nullable String> firstSchema = new AtomicReference<>();

  /** Never changes once it is set. */
  private final AtomicReference<@Nullable Table> pinned = new AtomicReference<>();

  /** Several calls may create the table at once. */
  private final AtomicBoolean hasNamedPublication = new AtomicBoolean();

  /** The isolation level of the first connection, for the leases only. */
  final CompletableFuture<Integer> isolation = new CompletableFuture<>();

  private volatile boolean hasReachedDruid;
  private volatile boolean exists;
  private volatile List<Table> missed = List.of();

  /** A restore drops the table, and fails if it is back too soon (rule G12). */
  private final Duration restoreWait;

  private volatile long droppedAtNanos;

  /**
   * A table, which may not exist yet.
   *
   * @param schema and name as the database stores them
   */
  record Table(Dialect dialect, String database, String schema, String name) {

    Table in(String otherSchema) {
      return new Table(dialect, database, otherSchema, name);
    }

    /** For statements. */
    String sql() {
      return dialect.quoted(schema) + "." + dialect.quoted(name);
    }

    /** For people. */
    String shown() {
      return "the table " + schema + "." + name;
    }

    String description() {
      // In MySQL the schema is the database.
      return dialect instanceof MySqlDialect
          ? shown() + " of " + dialect.product()
          : shown() + " of the " + dialect.product() + " database " + database;
    }
  }

  /** The table cannot be used; the message says why. */
  private static final class Unusable extends SQLException {
    private static final long serialVersionUID = 1L;

    /** Whether the table is missing and may not be created. */
    private final boolean isRefusal;

    private Unusable(String message, @Nullable Throwable cause) {
      this(message, cause, false);
    }

    private Unusable(String message, @Nullable Throwable cause, boolean isRefusal) {
      super(message, cause);
      this.isRefusal = isRefusal;
    }
  }

  TableSetup(
      TableKind kind,
      DatabaseThreads threads,
      JdbcOptions options,
      MigrationWait migrations,
      Duration ttl) {
    this(kind, null, threads, options, migrations, ttl);
  }

  private TableSetup(
      TableKind kind,
      @Nullable TableSetup anchor,
      DatabaseThreads threads,
      JdbcOptions options,
      MigrationWait migrations,
      Duration ttl) {
    this.kind = kind;
    this.anchor = anchor;
    this.restoreWait = ttl;
    this.threads = threads;
    this.options = options;
    this.migrations = migrations;
  }

  /** Returns the setup of another table in the schema of this one. */
  TableSetup sibling(TableKind other) {
    return new TableSetup(other, this, threads, options, migrations, restoreWait);
  }

  /**
   * Looks for the table in the background, before the application changes a connection's schema.
   */
  Future<?> begin() {
    return threads.attempt(this::find);
  }

  /**
   * Waits a moment for the result of {@link #begin}.
   *
   * @throws IllegalArgumentException if the database is not supported, or the pool rejects our
   *     statements; the threads are then closed
   */
  void requireSupported(Future<?> firstLook, String alternative) {
    try {
      await(firstLook, FURTHER_WAITS_FOR_DRUID);
    } catch (ExecutionException | TimeoutException | CancellationException failure) {
      // Any other failure may heal, and the first call reports it.
      if (failure.getCause() instanceof Dialect.Unsupported unsupported) {
        threads.close();
        throw new IllegalArgumentException(
            unsupported.getMessage()
                + "; name another data source in election.jdbc.datasource, or "
                + alternative,
            failure);
      } else if (failure.getCause() instanceof SQLException cause && DruidWall.hasRejected(cause)) {
        threads.close();
        throw new IllegalArgumentException(worded(cause).getMessage(), failure);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void await(Future<?> look, int furtherWaits)
      throws ExecutionException, InterruptedException, TimeoutException {
    try {
      look.get(START_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | CancellationException slow) {
      if (!hasReachedDruid || furtherWaits == 0) {
        throw slow;
      }
      await(look.isCancelled() ? begin() : look, furtherWaits - 1);
    }
  }

  /** Looks for the table, and creates nothing. */
  boolean isMissing() throws LeaseException {
    try {
      if (!exists && anchor == null) {
        threads.callOnPool(this::find);
      } else if (!exists && anchor != null && !anchor.isMissing()) {
        threads.call(this::find);
      }
      return !exists;
    } catch (SQLException failure) {
      throw worded(failure);
    }
  }

  /** Returns the table if it exists now, for a reader that does not elect. It logs nothing. */
  Optional<Table> look() throws LeaseException {
    try {
      return threads.callOnPool(
          call -> {
            Table table = locate(call);
            return isThere(call, table) ? Optional.of(table) : Optional.empty();
          });
    } catch (SQLException failure) {
      throw worded(failure);
    }
  }

  /** Returns the tables of other schemas, if neither an option nor the URL has chosen this one. */
  List<Table> missed() {
    return missed;
  }

  /** Returns the table if a call has found it. */
  Optional<Table> found() {
    return Optional.ofNullable(pinned.get());
  }

  /** Returns the table, which existed when it was last used. */
  Table table() throws LeaseException {
    Table table = pinned.get();
    if (table != null && exists) {
      return table;
    }
    if (anchor != null && anchor.pinned.get() == null) {
      try {
        anchor.table();
      } catch (LeaseException failure) {
        // It says nothing final about this table.
        throw new LeaseException(String.valueOf(failure.getMessage()), failure);
      }
    }
    try {
      return table == null && anchor == null
          ? threads.callOnPool(this::findOrCreate)
          : threads.call(this::findOrCreate);
    } catch (SQLException failure) {
      throw worded(failure);
    }
  }

  /**
   * Except for the leases, only a definite refusal is permanent: the caller may go on without the
   * table.
   */
  private LeaseException worded(SQLException failure) {
    LeaseException worded =
        failure instanceof Unusable || failure instanceof Dialect.Unsupported
            ? SqlFailures.worded(String.valueOf(failure.getMessage()), failure)
            : SqlFailures.of(failure, kind.contents());
    if (kind.isLeases() || (worded.isPermanent() && DruidWall.hasRejected(failure))) {
      return worded;
    }
    // A table that was dropped may be in a restore.
    boolean isRefusal =
        failure instanceof Unusable unusable
            ? unusable.isRefusal && pinned.get() == null
            : SqlFailures.isDenied(failure) || SqlFailures.lacksColumn(failure);
    String message = String.valueOf(worded.getMessage());
    return isRefusal
        ? LeaseException.permanent(message, failure)
        : new LeaseException(message, failure);
  }

  /** G12: a restore adds the key last, and cannot add it if a name has two rows by then. */
  static void requireKey(DatabaseCall call, Table table) throws SQLException {
    if (!table.dialect().hasKey(call, table)) {
      throw new Unusable(
          table.shown()
              + " has no primary key, so nothing is written to it; wait for the restore to end, or"
              + " keep the row with the highest token of each name and run ALTER TABLE "
              + table.sql()
              + " ADD PRIMARY KEY (name)",
          null);
    }
  }

  /**
   * Runs a write of a {@link Dialect}, and reports a missing key if that is why it wrote nothing.
   *
   * @param nothing the result of such a write
   */
  static <T> T write(DatabaseCall call, Table table, T nothing, DatabaseCall.Work<T> write)
      throws SQLException {
    T result;
    try {
      result = write.with(call);
    } catch (SQLException failure) {
      if (SqlFailures.lacksKey(failure)) {
        requireKey(call, table);
      }
      throw failure;
    }
    if (nothing.equals(result)) {
      requireKey(call, table);
    }
    return result;
  }

  /** Words the failure of a statement. If the table is gone, the next call looks for it again. */
  LeaseException failure(Table table, SQLException failure) {
    if (!SqlFailures.isMissingTable(failure)) {
      return worded(failure);
    }
    droppedAtNanos = System.nanoTime();
    exists = false;
    return new LeaseException(
        table.shown()
            + " was dropped, and with it "
            + kind.loss()
            + ": "
            + SqlFailures.words(failure)
            + "; "
            + kind.afterLoss()
            + migrations.adviceForTests(kind),
        failure);
  }

  String description() {
    Table table = pinned.get();
    if (table == null) {
      String schema = options.schemaName().map(name -> name + ".").orElse("");
      return "the table " + schema + options.tableName() + " of the database";
    }
    return table.description();
  }

  private Table findOrCreate(DatabaseCall call) throws SQLException {
    Table table = find(call);
    if (exists) {
      // Another call may have found it in the meantime.
      return Objects.requireNonNull(pinned.get());
    }
    if (!kind.isLeases()) {
      requirePrimary(call, table);
    }
    requireMayCreate(call, table);
    Optional<String> publication = checkedPublication(call, table);
    try {
      call.executeSlow(kind.definition(table.dialect(), table.sql()));
    } catch (SQLException refused) {
      // Another replica may have created it at the same moment.
      if (!isThere(call, table)) {
        String remedy =
            SqlFailures.isReadOnly(refused)
                ? "give the election a data source that writes to the primary"
                : "let the user create tables in that schema, or "
                    + script(table)
                    + " and grant SELECT, INSERT and UPDATE on it";
        throw new Unusable(
            table.shown() + " cannot be made: " + SqlFailures.words(refused) + "; " + remedy,
            refused,
            SqlFailures.forbidsCreation(refused));
      }
    }
    if (publication.isPresent() && !hasNamedPublication.getAndSet(true)) {
      LOG.log(
          Level.WARNING,
          table.shown()
              + " is new, and the publication "
              + publication.get()
              + " includes it; a subscriber that lacks the table stops replicating, so "
              + script(table)
              + " on each subscriber");
    }
    return pin(call, table);
  }

  /** Returns the publication that would include the table, unless that forbids its creation. */
  private Optional<String> checkedPublication(DatabaseCall call, Table table) throws SQLException {
    Optional<String> publication = table.dialect().publicationOfNewTables(call, table.schema());
    if (publication.isPresent()
        && !kind.isCreatedWhenPublished()
        && options.createsTable().isEmpty()) {
      throw new Unusable(
          table.shown()
              + " is not created, because the publication "
              + publication.get()
              + " would include it, and a subscriber that lacks it would stop; "
              + script(table)
              + " on each subscriber and then here, or set election.jdbc.create-table to true",
          null,
          true);
    }
    return publication;
  }

  /** A standby may lack a table that the primary has. */
  private static void requirePrimary(DatabaseCall call, Table table) throws SQLException {
    Dialect dialect = table.dialect();
    if (!dialect
        .query(call, dialect.standbyQuery(), List.of(), DatabaseCall::firstColumn)
        .isEmpty()) {
      throw new SQLException("it is read-only, and lacks " + table.shown(), "25006");
    }
  }

  private void requireMayCreate(DatabaseCall call, Table table) throws SQLException {
    Optional<Boolean> creates = options.createsTable();
    if (!creates.orElse(true)) {
      throw new Unusable(
          table.shown()
              + " does not exist, and election.jdbc.create-table is false; "
              + script(table),
          null,
          !kind.isLeases() && !awaitsMigration(call, table));
    }
    if (pinned.get() != null && System.nanoTime() - droppedAtNanos < restoreWait.toNanos()) {
      throw new Unusable(
          table.shown()
              + " was dropped; unless a restore brings it back within the ttl, it is created again"
              + migrations.adviceForTests(kind),
          null);
    }
    if (creates.isEmpty() && awaitsMigration(call, table)) {
      throw new Unusable(
          table.shown()
              + " is not created yet: the schema is empty, and Flyway has up to "
              + MigrationWait.LONGEST.toSeconds()
              + " s to migrate it first; if it does not, set election.jdbc.create-table to true",
          null);
    }
  }

  private boolean awaitsMigration(DatabaseCall call, Table table) throws SQLException {
    return migrations.goesOn() && !table.dialect().hasTables(call, table.schema());
  }

  private String script(Table table) {
    return "run io/election/jdbc/" + kind.script(table.dialect()) + " from the jar of engine-jdbc";
  }

  /** Returns where the table is or belongs, and pins it if it exists. */
  private Table find(DatabaseCall call) throws SQLException {
    Table table = pinned.get();
    if (table == null) {
      boolean isDruid = DruidWall.mayFilter(call);
      hasReachedDruid = isDruid;
      table = locate(call);
      if (isDruid) {
        DruidWall.requireWrites(call, table, kind);
      }
    }
    return isThere(call, table) ? pin(call, table) : table;
  }

  private Table locate(DatabaseCall call) throws SQLException {
    Table beside = anchor == null ? null : anchor.pinned.get();
    Dialect dialect = beside == null ? Dialect.of(call) : beside.dialect();
    DatabaseMetaData database = call.connection().getMetaData();
    String name = name(database);
    if (beside != null) {
      return new Table(dialect, beside.database(), beside.schema(), name);
    }
    if (kind.isLeases() && !isolation.isDone()) {
      isolation.complete(call.connection().getTransactionIsolation());
    }
    Optional<String> given = options.schemaName();
    String schema =
        given.isPresent() ? stored(given.get(), database) : schemaByDefault(call, dialect, name);
    return new Table(dialect, String.valueOf(call.connection().getCatalog()), schema, name);
  }

  /** Applications with different lease tables also get different tables of the other kinds. */
  private String name(DatabaseMetaData database) throws SQLException {
    String leases = stored(options.tableName(), database);
    if (kind.isLeases()) {
      return leases;
    } else if (leases.equals(stored(JdbcOptions.defaults().tableName(), database))) {
      return stored("election_" + kind.suffix(), database);
    }
    String name = leases + stored("_" + kind.suffix(), database);
    return name.getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME
        ? name
        : stored(
            "election_" + Integer.toHexString(leases.hashCode()) + "_" + kind.suffix(), database);
  }

  /** The bare name comes first, because replicas of version 0.1.0 use that. */
  private String schemaByDefault(DatabaseCall call, Dialect dialect, String name)
      throws SQLException {
    Optional<String> found = UncommittedSchema.schemaOf(call, dialect, name);
    if (found.isPresent()) {
      return found.get();
    }
    firstSchema.compareAndSet(null, dialect.currentSchema(call).orElse(null));
    String schema = firstSchema.get();
    if (schema == null) {
      throw new Unusable(
          "the connection has no current schema for the table "
              + name
              + "; create the schema, or name one in election.jdbc.schema, or in JdbcOptions if your code opens the table",
          null);
    }
    return schema;
  }

  private static String stored(String written, DatabaseMetaData database) throws SQLException {
    if (written.length() > 2 && written.startsWith("\"") && written.endsWith("\"")) {
      return written.substring(1, written.length() - 1);
    }
    if (!PLAIN.matcher(written).matches()) {
      return written;
    }
    if (database.storesUpperCaseIdentifiers()) {
      return written.toUpperCase(Locale.ROOT);
    }
    return database.storesLowerCaseIdentifiers() ? written.toLowerCase(Locale.ROOT) : written;
  }

  private static boolean isThere(DatabaseCall call, Table table) throws SQLException {
    return table.dialect().schemasWith(call, table.name()).contains(table.schema());
  }

  /** Of several calls that find a table at once, the first decides and reports. */
  private Table pin(DatabaseCall call, Table found) throws SQLException {
    if (pinned.get() == null) {
      List<String> others = otherSchemas(call, found);
      List<String> warnings = warnings(call, found, others);
      missed = others.stream().map(found::in).toList();
      if (pinned.compareAndSet(null, found)) {
        LOG.log(Level.INFO, () -> "the " + kind.contents() + " are in " + found.description());
        warnings.forEach(warning -> LOG.log(Level.WARNING, () -> warning));
      }
    }
    migrations.end();
    exists = true;
    return Objects.requireNonNull(pinned.get());
  }

  /** Returns the other schemas that have such a table, unless an option or the URL names one. */
  private List<String> otherSchemas(DatabaseCall call, Table table) throws SQLException {
    return anchor != null || options.schemaName().isPresent() || isNamedInUrl(call, table)
        ? List.of()
        : table.dialect().schemasWith(call, table.name()).stream()
            .filter(schema -> !schema.equals(table.schema()))
            .sorted()
            .toList();
  }

  private static boolean isNamedInUrl(DatabaseCall call, Table table) throws SQLException {
    return Pattern.compile(
            "(?i)" + Pattern.quote(table.dialect().schemaInUrl() + table.schema()) + "($|[?&;,])")
        .matcher(String.valueOf(call.connection().getMetaData().getURL()))
        .find();
  }

  private List<String> warnings(DatabaseCall call, Table table, List<String> others)
      throws SQLException {
    Dialect dialect = table.dialect();
    List<String> warnings = new ArrayList<>();
    if (!others.isEmpty()) {
      warnings.add(
          "this replica uses "
              + table.shown()
              + ", but there is also one in "
              + String.join(", ", others.stream().limit(5).toList())
              + "; replicas with different tables "
              + (kind.isLeases() ? "lead at the same time" : "repeat work")
              + ": name the same schema in election.jdbc.schema on all replicas, or in JdbcOptions if your code opens the table");
    }
    if (!comparesBytes(call, table)) {
      warnings.add(
          table.shown()
              + " does not compare all names as bytes, so some names get no "
              + (kind.isLeases() ? "leader; " : "row; ")
              + dialect.collationRemedy(table.sql()));
    }
    return warnings;
  }

  /** The empty first query gives the values the type and the collation of the column. */
  private static boolean comparesBytes(DatabaseCall call, Table table) throws SQLException {
    StringBuilder sql = new StringBuilder("SELECT COUNT(DISTINCT name) FROM (SELECT name FROM ");
    sql.append(table.sql()).append(" WHERE 1 = 0");
    LOOKALIKES.forEach(name -> sql.append(" UNION ALL SELECT '").append(name).append('\''));
    try {
      return table
          .dialect()
          .query(call, sql + ") w", List.of(), DatabaseCall::firstColumn)
          .equals(List.of(Integer.toString(LOOKALIKES.size())));
    } catch (SQLException failure) {
      if (SqlFailures.isOfValue(failure)) {
        return false;
      }
      throw failure;
    }
  }
}

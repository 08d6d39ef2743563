package io.election.jdbc;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.Digests;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.jdbc.TableSetup.Table;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The table {@code election_fence}, with the highest token of each job or election (rule X1). */
final class FenceTable implements FenceStore {

  static final TableKind KIND =
      new TableKind(
          "fence",
          "fences",
          dialect -> "token BIGINT NOT NULL",
          "the fences",
          "no fenced transaction commits until it is back");

  /** No lease depends on these calls, so a statement gets 2 s and a connection 8 s. */
  private static final JdbcTimeouts TIMEOUTS = JdbcTimeouts.of(Duration.ofSeconds(16));

  private static final Duration RESTORE_WAIT = Duration.ofSeconds(5);
  private static final long RETRY_NANOS = 20_000_000;
  private static final int LONGEST_NAME = 255;
  private static final int MOST_REMEMBERED = 100_000;

  private final DatabaseThreads threads;
  private final TableSetup setup;
  private final SharedWrites<RowFence> upserts;
  private final Map<String, Long> raised = new ConcurrentHashMap<>();

  /** It is not tried again, since a pool may discard a connection after each such error. */
  private volatile boolean refusesUpsert;

  /** It is public for {@link java.util.ServiceLoader} alone. */
  public static final class Service implements FenceStore.Provider {
    @Override
    public FenceStore openFences(
        DataSource database,
        Function<String, Optional<String>> keys,
        ApplicationResources resources) {
      return new FenceTable(
          database, JdbcBackendProvider.options(keys), MigrationWait.of(resources), TIMEOUTS);
    }
  }

  FenceTable(DataSource database, JdbcOptions options) {
    this(database, options, MigrationWait.byClassPath(), TIMEOUTS);
  }

  FenceTable(
      DataSource database, JdbcOptions options, MigrationWait migrations, JdbcTimeouts deadlines) {
    threads = new DatabaseThreads(database, deadlines);
    setup = new TableSetup(KIND, threads, options, migrations, RESTORE_WAIT);
    upserts = threads.shared(this::upsertAll);
  }

  @Override
  public Optional<String> refusal() {
    try {
      stored(setup.table(), "any");
      return Optional.empty();
    } catch (LeaseException failure) {
      return failure.isPermanent() || failure.getCause() instanceof Dialect.Unsupported
          ? Optional.ofNullable(failure.getMessage())
          : Optional.empty();
    }
  }

  @Override
  public Fence raise(String name, long token, BooleanSupplier mayWait) throws SQLException {
    try {
      RowFence fence = new RowFence(this, setup.table(), fitted(name), token);
      if (KeyedNames.isKey(name)) {
        // Its hold remembers the fence, and keys have no bound.
        awaitRaised(fence, mayWait);
      } else if (!Objects.equals(raised.get(fence.name()), token)) {
        awaitRaised(fence, mayWait);
        if (raised.size() >= MOST_REMEMBERED) {
          raised.clear();
        }
        raised.merge(fence.name(), token, Math::max);
      }
      return fence;
    } catch (LeaseException failure) {
      throw notRaised(name, failure);
    }
  }

  @Override
  public Map<String, Fence> raiseUnlocked(Map<String, Long> tokens) throws SQLException {
    try {
      Table table = setup.table();
      Map<String, RowFence> rows = new HashMap<>();
      tokens.forEach(
          (name, token) -> rows.put(name, new RowFence(this, table, fitted(name), token)));
      rows.values().removeIf(fence -> !mayUpsert(fence));
      Map<String, Fence> written = new HashMap<>();
      if (!rows.isEmpty()) {
        upsert(table, rows)
            .forEach(name -> written.put(name, Objects.requireNonNull(rows.get(name))));
      }
      return written;
    } catch (LeaseException failure) {
      if (SqlFailures.isOverdueStatement(failure)) {
        return Map.of();
      }
      throw notRaised(Collections.min(tokens.keySet()), failure);
    }
  }

  /** On MySQL, a long list of names may lock the whole table. */
  @Override
  public Optional<Fence> join(List<Fence> fences) {
    List<RowFence> rows = fences.stream().map(RowFence.class::cast).toList();
    return rows.size() > 1
            && rows.getFirst().table().dialect() instanceof PostgreSqlDialect
            && rows.stream().allMatch(row -> row.table().equals(rows.getFirst().table()))
        ? Optional.of(new RowFences(rows))
        : Optional.empty();
  }

  @Override
  public void exclude(String name, long token) throws SQLException {
    try {
      RowFence fence = new RowFence(this, setup.table(), fitted(name), token);
      Table table = fence.table();
      // A lock without a write leaves the snapshots of this token's own transactions valid.
      boolean isExcluded =
          tryRaise(fence, false)
              ? call(table, call -> read(call, table, fence.name(), " FOR UPDATE")).isPresent()
              : stored(table, fence.name()).orElse(token) > token;
      if (isExcluded) {
        return;
      }
    } catch (LeaseException failure) {
      // Either our limit for a statement or the database's limit for a lock ends the wait.
      boolean isLocked =
          SqlFailures.isOverdueStatement(failure)
              || (failure.getCause() instanceof SQLException cause && SqlFailures.isLocked(cause));
      if (!isLocked) {
        throw notRaised(name, failure);
      }
    }
    throw new SQLException(
        "a transaction of an abandoned run has locked the fence of "
            + name
            + "; if its replica is frozen, end its process or its database session");
  }

  @Override
  public Map<String, Long> tokens() throws SQLException {
    try {
      Table table = setup.table();
      String sql = "SELECT name, token FROM " + table.sql();
      return call(table, call -> table.dialect().query(call, sql, List.of(), FenceTable::tokens));
    } catch (LeaseException failure) {
      throw notRead(failure);
    }
  }

  @Override
  public Map<String, Long> tokensOfKeys(String prefix, int most) throws LeaseException {
    Table table = setup.table();
    String all = "SELECT name, token FROM " + table.sql();
    // X5: the holders of the separate rows are in another engine.
    String shared =
        " AND name NOT LIKE '%" + TEST_SUFFIX + "' AND name NOT LIKE '%" + DEV_SUFFIX + "'";
    String rest = shared + table.dialect().limit(most);
    Map<String, Long> rows =
        call(table, call -> table.dialect().list(call, all, prefix, rest, FenceTable::tokens));
    rows.keySet().removeIf(name -> !name.startsWith(prefix));
    return rows;
  }

  @Override
  public void delete(Map<String, Long> rows) throws LeaseException {
    RowSweep.delete(threads, setup, "token", rows);
  }

  static Map<String, Long> tokens(PreparedStatement query) throws SQLException {
    Map<String, Long> tokens = new HashMap<>();
    try (ResultSet rows = query.executeQuery()) {
      while (rows.next()) {
        tokens.merge(rows.getString(1), rows.getLong(2), Math::max);
      }
    }
    return tokens;
  }

  @Override
  public Optional<Long> token(String name, @Nullable Connection transaction) throws SQLException {
    try {
      return transaction == null
          ? stored(setup.table(), fitted(name))
          : new RowFence(this, setup.table(), fitted(name), 0).read(transaction);
    } catch (LeaseException failure) {
      throw notRead(failure);
    }
  }

  private static SQLException notRead(LeaseException failure) {
    return new SQLException("the fences cannot be read: " + failure.getMessage(), failure);
  }

  private static SQLException notRaised(String name, LeaseException failure) {
    String message = "the fence of " + name + " cannot be raised: " + failure.getMessage();
    return SqlFailures.isOutage(failure)
        ? new SQLTransientConnectionException(message, failure)
        : new SQLException(message, failure);
  }

  private static String fitted(String name) {
    return name.length() <= LONGEST_NAME
        ? name
        : HexFormat.of().formatHex(Digests.sha256().digest(name.getBytes(StandardCharsets.UTF_8)));
  }

  private void awaitRaised(RowFence fence, BooleanSupplier mayWait) throws LeaseException {
    long warnAt = System.nanoTime() + TIMEOUTS.statement().toNanos();
    boolean hasWarned = false;
    while (!tryRaise(fence, hasWarned)) {
      // Only a caller that still has its lease has reason to doubt that a successor has begun.
      fence.requireLatest(stored(fence.table(), fence.name()), mayWait);
      if (!mayWait.getAsBoolean()) {
        throw new NotLeaderException(
            "the lease ended while the fence of " + fence.name() + " was locked",
            null,
            Reason.LEASE_LOST);
      }
      if (!hasWarned && System.nanoTime() - warnAt > 0) {
        hasWarned = true;
        QueuedLogger.create()
            .log(
                Level.WARNING,
                "the work of "
                    + fence.name()
                    + " waits for a transaction that has locked its row in "
                    + fence.table().shown()
                    + "; if a former leader is frozen, end its process or its database session");
      }
      LockSupport.parkNanos(hasWarned ? 10 * RETRY_NANOS : RETRY_NANOS);
    }
  }

  private boolean tryRaise(RowFence fence, boolean isLongLocked) throws LeaseException {
    try {
      if (!isLongLocked && mayUpsert(fence) && upsert(fence)) {
        return true;
      }
      return call(fence.table(), call -> tryRaise(call, fence, isLongLocked));
    } catch (LeaseException failure) {
      if (SqlFailures.isOverdueStatement(failure)) {
        return false;
      }
      throw failure;
    }
  }

  /**
   * Returns false if the row is higher or locked. It is written once for each token, since a second
   * write would fail that leader's own snapshots. The write need not be durable: any commit that
   * relies on it comes later in the server's log.
   */
  private static boolean tryRaise(DatabaseCall call, RowFence fence, boolean isLongLocked)
      throws SQLException {
    Table table = fence.table();
    Optional<Long> stored = read(call, table, fence.name(), "");
    if (stored.isPresent() && stored.get() >= fence.token()) {
      return stored.get() == fence.token();
    }
    try {
      if (stored.isEmpty()) {
        TableSetup.requireKey(call, table);
        return call.update(
                "INSERT INTO " + table.sql() + " (name, token) VALUES (?, ?)",
                List.of(fence.name(), fence.token()))
            == 1;
      }
      // A row that stays locked must not occupy the threads that other rows need.
      if (isLongLocked
          && !(table.dialect() instanceof H2Dialect)
          && read(call, table, fence.name(), " FOR UPDATE SKIP LOCKED").isEmpty()) {
        return false;
      }
      return call.update(
              "UPDATE " + table.sql() + " SET token = ? WHERE name = ? AND token < ?",
              List.of(fence.token(), fence.name(), fence.token()))
          == 1;
    } catch (SQLException failure) {
      if (SqlFailures.isOfRace(failure)) {
        return false;
      }
      throw failure;
    }
  }

  /** Each hold of a key raises its row, which PostgreSQL can do for many in one round trip. */
  private boolean mayUpsert(RowFence fence) {
    return KeyedNames.isKey(fence.name())
        && fence.table().dialect() instanceof PostgreSqlDialect
        && !refusesUpsert;
  }

  /** Returns false if it has written nothing. The usual statements then find the cause. */
  private boolean upsert(RowFence fence) throws LeaseException {
    return !upsert(fence.table(), Map.of(fence.name(), fence)).isEmpty();
  }

  private Set<String> upsert(Table table, Map<String, RowFence> fences) throws LeaseException {
    try {
      return upserts.writeAll(fences);
    } catch (SQLException failure) {
      throw setup.failure(table, failure);
    }
  }

  private Set<String> upsertAll(List<RowFence> fences) throws SQLException, LeaseException {
    Table table = fences.get(0).table();
    try {
      return threads.call(call -> ((PostgreSqlDialect) table.dialect()).raise(call, table, fences));
    } catch (SQLException failure) {
      if (SqlFailures.refusesUpsert(failure)) {
        refusesUpsert = true;
      }
      throw failure;
    }
  }

  /** Reads the committed token, whatever the snapshot of the caller's transaction shows. */
  Optional<Long> stored(Table table, String name) throws LeaseException {
    return call(table, call -> read(call, table, name, ""));
  }

  /** The same for several rows. */
  Map<String, Long> stored(Table table, List<String> names) throws LeaseException {
    String all = "SELECT name, token FROM " + table.sql();
    return call(table, call -> table.dialect().select(call, all, names, FenceTable::tokens));
  }

  private static Optional<Long> read(DatabaseCall call, Table table, String name, String lock)
      throws SQLException {
    String sql = "SELECT token FROM " + table.sql() + " WHERE name = ?" + lock;
    return table.dialect().query(call, sql, List.of(name), RowFence::highest);
  }

  private <T> T call(Table table, DatabaseCall.Work<T> work) throws LeaseException {
    try {
      return threads.call(work);
    } catch (SQLException failure) {
      throw setup.failure(table, failure);
    }
  }

  @Override
  public void forget(String name) {
    raised.remove(fitted(name));
  }

  @Override
  public void close() {
    threads.close();
  }
}

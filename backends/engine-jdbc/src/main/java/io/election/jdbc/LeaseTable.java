package io.election.jdbc;

import io.election.api.internal.IsolationListener;
import io.election.api.internal.KeyedNames;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.WriteResults;
import io.election.client.lease.internal.KeyRecords;
import io.election.jdbc.TableSetup.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The table {@code election_lease}, with a row for each election. Applications use {@link
 * JdbcElections}, which makes one.
 *
 * <p>Each call borrows a connection for a few statements, on a thread of this object and in no
 * transaction of the application. It waits half the ttl for the connection and an eighth of it for
 * each statement, at least 250 ms; then the server is told to cancel.
 */
@KeyRecords.Quick
public final class LeaseTable implements LeaseRecords {

  private static final CallPolicy POLICY =
      new CallPolicy(BatchWriter.MOST_ROWS, 1, Duration.ofMillis(200));

  /** Long enough for another replica to commit. */
  private static final long COMMIT_NANOS = 30_000_000;

  private final DatabaseThreads threads;
  private final TableSetup setup;
  private final BatchWriter writer;
  private final OwnWrites ownWrites;
  private final OtherSchemas otherSchemas;
  private final JobTable jobs;

  /** False once the data source has shown that a write cannot share its request with a read. */
  private volatile boolean mayReadWithWrites = true;

  /** Ends when the search for the table in the background has ended. */
  final Future<?> firstLook;

  /**
   * Uses the table with the {@linkplain JdbcOptions#defaults default options}.
   *
   * @param database of the application
   * @param ttl the shortest that is asked for; a database that does not answer is given up in time
   */
  public LeaseTable(DataSource database, Duration ttl) {
    this(database, ttl, JdbcOptions.defaults());
  }

  /**
   * Uses the table that the options name. It begins to look for it in the background.
   *
   * @param database of the application
   * @param ttl the shortest that is asked for; a database that does not answer is given up in time
   */
  public LeaseTable(DataSource database, Duration ttl, JdbcOptions options) {
    this(database, ttl, options, MigrationWait.byClassPath());
  }

  LeaseTable(DataSource database, Duration ttl, JdbcOptions options, MigrationWait migrations) {
    JdbcTimeouts deadlines = JdbcTimeouts.of(ttl);
    threads = new DatabaseThreads(database, deadlines);
    setup = new TableSetup(TableKind.LEASES, threads, options, migrations, ttl);
    jobs = new JobTable(threads, setup.sibling(JobTable.KIND), deadlines);
    writer = new BatchWriter(new Statements(), System::nanoTime, deadlines.statement().toNanos());
    ownWrites = new OwnWrites(deadlines.statement());
    otherSchemas = new OtherSchemas(threads);
    firstLook = setup.begin();
  }

  /**
   * Waits a moment for the database, and returns this table unless it can never work there.
   *
   * @throws IllegalArgumentException if the database is not supported; the table is then closed
   */
  LeaseTable requireSupported() {
    setup.requireSupported(firstLook, "another engine in election.engine");
    return this;
  }

  /** Tells the data source's isolation once it is known, if the resources listen for that. */
  @SuppressWarnings("FutureReturnValueIgnored") // The listener only notes the level.
  LeaseTable tellIsolation(ApplicationResources resources) {
    if (resources instanceof IsolationListener listener) {
      setup.isolation.thenAccept(listener::sawIsolation);
    }
    return this;
  }

  @Override
  public Map<String, Stored> read(Collection<String> names) throws LeaseException {
    Table table = setup.table();
    Map<String, Stored> found = new HashMap<>();
    try {
      for (List<String> part : BatchWriter.inParts(List.copyOf(names))) {
        found.putAll(threads.call(call -> table.dialect().read(call, table.sql(), part)));
      }
    } catch (SQLException failure) {
      throw setup.failure(table, failure);
    }
    otherSchemas.requireNoHolder(setup.missed(), names, found.keySet());
    return found;
  }

  @Override
  public boolean readsInOneRequest() {
    return true;
  }

  @Override
  public Map<String, Stored> list(String prefix) throws LeaseException {
    return list(prefix, 0);
  }

  @Override
  public Map<String, Stored> list(String prefix, int enough) throws LeaseException {
    return list(prefix, "", enough);
  }

  @Override
  public Map<String, Stored> listHeld(String prefix, int enough) throws LeaseException {
    return list(prefix, " AND holder IS NOT NULL", enough);
  }

  private Map<String, Stored> list(String prefix, String condition, int enough)
      throws LeaseException {
    Table table = setup.table();
    try {
      return threads.call(
          call -> table.dialect().list(call, table.sql(), prefix, condition, enough));
    } catch (SQLException failure) {
      throw setup.failure(table, failure);
    }
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    WriteResults results = writeAll(List.of(new Stored(record, version)));
    LeaseException failure = results.failed().get(record.name());
    if (failure != null) {
      throw failure;
    }
    return !results.written().isEmpty();
  }

  @Override
  public WriteResults writeAll(List<Stored> writes) throws LeaseException {
    WriteResults results = writeOnce(writes);
    if (results.written().isEmpty()
        && results.failed().values().stream().anyMatch(SqlFailures::isLock)) {
      // Replicas that race lock a row for a moment, which is no trouble. No other name waits here.
      LockSupport.parkNanos(COMMIT_NANOS);
      results = writeOnce(writes);
    }
    // Replicas and sweeps race for the rows of keys all the time, so a lock means a lost race.
    results
        .failed()
        .entrySet()
        .removeIf(row -> KeyedNames.isKey(row.getKey()) && SqlFailures.isLock(row.getValue()));
    return results;
  }

  @Override
  public boolean readsWithWrites() {
    return mayReadWithWrites
        && setup.found().filter(table -> table.dialect() instanceof PostgreSqlDialect).isPresent();
  }

  @Override
  public Optional<WrittenAndRead> writeThenRead(List<Stored> writes, Collection<String> names)
      throws LeaseException {
    Table table = setup.table();
    if (!(table.dialect() instanceof PostgreSqlDialect dialect)) {
      return Optional.empty();
    }
    List<Stored> rows =
        writes.stream().sorted(Comparator.comparing(write -> write.record().name())).toList();
    PostgreSqlDialect.Exchange answer;
    try (var _ = ownWrites.begin(Dialect.names(rows))) {
      answer = threads.call(call -> dialect.writeThenRead(call, table, rows, names));
    } catch (SQLException failure) {
      if (DruidWall.hasRejected(failure)) {
        // The filter allows no two statements in one text.
        mayReadWithWrites = false;
      } else if (!SqlFailures.isRolledBack(failure)) {
        throw setup.failure(table, failure);
      }
      return Optional.empty();
    }
    if (!answer.isReadCommitted()) {
      // Y1: the read has shown the snapshot from before the write, and so perhaps an old floor.
      mayReadWithWrites = false;
      return Optional.of(new WrittenAndRead(answer.written(), read(names)));
    }
    return Optional.of(new WrittenAndRead(answer.written(), answer.found()));
  }

  /** A row that another write of this process has locked counts as a lost race. */
  private WriteResults writeOnce(List<Stored> writes) throws LeaseException {
    OwnWrites.Write own = ownWrites.begin(Dialect.names(writes));
    WriteResults results;
    try (own) {
      results = writer.writeAll(writes);
    }
    Map<String, LeaseException> failed = results.failed();
    List<String> locked =
        failed.entrySet().stream()
            .filter(row -> SqlFailures.isLock(row.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    // G6: the result of a row that was written must not wait for another row.
    failed
        .keySet()
        .removeAll(results.written().isEmpty() ? own.awaitOthers(locked) : own.shared(locked));
    return results;
  }

  @Override
  public void delete(List<Stored> free) throws LeaseException {
    Map<String, Long> beats = new HashMap<>();
    free.forEach(row -> beats.put(row.record().name(), Long.valueOf(row.version())));
    RowSweep.delete(threads, setup, "beat", beats);
  }

  @Override
  public Set<String> touch(List<LeaseRecord> held) throws LeaseException {
    return writeUnread(
        held.stream(), (call, table, rows) -> table.dialect().touch(call, table, rows));
  }

  @Override
  public Set<String> releaseUnread(Map<Grant, LeaseRecord> released) throws LeaseException {
    return writeUnread(
        released.entrySet().stream().map(each -> heldBy(each.getKey(), each.getValue())),
        (call, table, rows) -> table.dialect().release(call, table, rows));
  }

  private static LeaseRecord heldBy(Grant grant, LeaseRecord next) {
    return new LeaseRecord(grant.name(), grant.owner(), grant.token(), next.ttl(), next.wanted());
  }

  private interface UnreadWrite {
    Set<String> run(DatabaseCall call, Table table, List<Stored> rows) throws SQLException;
  }

  private Set<String> writeUnread(Stream<LeaseRecord> held, UnreadWrite write)
      throws LeaseException {
    Table table = setup.table();
    List<Stored> rows =
        held.sorted(Comparator.comparing(LeaseRecord::name))
            .map(record -> new Stored(record, NO_VERSION))
            .toList();
    Set<String> written = new HashSet<>();
    for (List<Stored> part : BatchWriter.inParts(rows)) {
      try (OwnWrites.Write own = ownWrites.begin(Dialect.names(part))) {
        written.addAll(threads.call(call -> write.run(call, table, part)));
      } catch (SQLException failure) {
        if (SqlFailures.isOfConnection(failure) || SqlFailures.isReadOnly(failure)) {
          throw setup.failure(table, failure);
        }
        // The read and the write that follow find the row or the cause, and report it.
      }
    }
    return written;
  }

  private final class Statements implements BatchWriter.Rows {

    @Override
    public Set<String> write(List<Stored> batch) throws SQLException, LeaseException {
      Table table = setup.table();
      try {
        return threads.call(
            call ->
                TableSetup.write(
                    call,
                    table,
                    Set.of(),
                    same ->
                        BatchWriter.isInsert(batch.get(0))
                            ? table.dialect().insert(call, table, batch)
                            : table.dialect().update(call, table, batch)));
      } catch (SQLException failure) {
        if (SqlFailures.mayBeOfOneRow(failure)) {
          throw failure;
        }
        throw setup.failure(table, failure);
      }
    }

    @Override
    public Map<String, Stored> read(List<String> names) throws LeaseException {
      return LeaseTable.this.read(names);
    }
  }

  @Override
  public Optional<JobStore> jobStore() {
    return Optional.of(jobs);
  }

  @Override
  public CallPolicy callPolicy() {
    return POLICY;
  }

  @Override
  public boolean allowsSessions() {
    return true;
  }

  @Override
  public String description() {
    return setup.description() + "; if the database loses its latest commits, a token can repeat";
  }

  /** Stops the calls that are under way and ends the threads. The data source stays open. */
  @Override
  public void close() {
    threads.close();
  }
}

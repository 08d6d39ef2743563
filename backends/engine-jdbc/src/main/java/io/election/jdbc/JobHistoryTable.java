package io.election.jdbc;

import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.client.lease.internal.JobHistoryJson;
import io.election.jdbc.TableSetup.Table;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The table {@code election_job_history}, with one row for all events of a job. */
final class JobHistoryTable implements JobHistoryStore {

  static final TableKind KIND =
      new TableKind(
          "job_history",
          "job histories",
          dialect -> "events " + dialect.longTextType() + ", version BIGINT NOT NULL",
          "the job histories",
          "no run depends on them");

  private static final int MOST_TRIES = 5;

  private final DatabaseThreads threads;
  private final TableSetup setup;

  private record Row(String events, String version) {}

  JobHistoryTable(DatabaseThreads threads, TableSetup setup) {
    this.threads = threads;
    this.setup = setup;
  }

  @Override
  public Map<String, JobHistory> read(Collection<String> ids) throws LeaseException {
    Table table = setup.table();
    Map<String, JobHistory> found = new HashMap<>();
    try {
      for (List<String> part : BatchWriter.inParts(List.copyOf(ids))) {
        select(table, part).forEach((id, row) -> found.put(id, JobHistoryJson.read(row.events())));
      }
    } catch (SQLException failure) {
      throw setup.failure(table, failure);
    }
    found.keySet().retainAll(Set.copyOf(ids));
    return found;
  }

  private Map<String, Row> select(Table table, List<String> ids)
      throws SQLException, LeaseException {
    String all = "SELECT name, events, version FROM " + table.sql();
    return threads.call(call -> table.dialect().read(call, all, ids, JobHistoryTable::rows));
  }

  private static Map<String, Row> rows(PreparedStatement query) throws SQLException {
    Map<String, Row> rows = new HashMap<>();
    try (ResultSet row = query.executeQuery()) {
      while (row.next()) {
        rows.put(
            row.getString(1),
            new Row(
                Objects.requireNonNullElse(row.getString(2), ""), Long.toString(row.getLong(3))));
      }
    }
    return rows;
  }

  @Override
  public void append(String id, List<JobHistoryEvent> events) throws LeaseException {
    for (int tries = 0; tries < MOST_TRIES; tries++) {
      if (!appendAll(Map.of(id, events)).isEmpty()) {
        return;
      }
      LockSupport.parkNanos(JobTable.RETRY_NANOS);
    }
    throw SqlFailures.locked(id + " in " + setup.table().shown(), null);
  }

  /** One query, and one statement each for the new rows and the others. */
  @Override
  public Set<String> appendAll(Map<String, List<JobHistoryEvent>> events) throws LeaseException {
    Table table = setup.table();
    long version = JobTable.newVersion();
    // Two replicas lock their rows in the same order.
    List<String> ids = events.keySet().stream().sorted().toList();
    try {
      Map<String, Row> stored = select(table, ids);
      Map<Boolean, List<VersionedRow>> byPresence = new HashMap<>();
      for (String id : ids) {
        Row before = stored.getOrDefault(id, new Row("", JobStore.NO_VERSION));
        JobHistory history =
            JobHistoryJson.read(before.events()).plus(Objects.requireNonNull(events.get(id)));
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("events", JobHistoryJson.write(history.events()));
        values.put("version", version);
        byPresence
            .computeIfAbsent(stored.containsKey(id), key -> new ArrayList<>())
            .add(new VersionedRow(id, values, before.version()));
      }
      int count = 0;
      for (List<VersionedRow> rows : byPresence.values()) {
        count += threads.call(call -> JobTable.write(call, table, rows));
      }
      return count == 0
          ? Set.of()
          : count == ids.size() ? Set.copyOf(ids) : withVersion(table, ids, version);
    } catch (SQLException failure) {
      throw setup.failure(table, failure);
    }
  }

  private Set<String> withVersion(Table table, List<String> ids, long version)
      throws SQLException, LeaseException {
    Map<String, Row> found = select(table, ids);
    found.values().removeIf(row -> !row.version().equals(Long.toString(version)));
    return found.keySet();
  }
}

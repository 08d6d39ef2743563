package io.election.simulator.keys;

import io.election.api.lease.CallPolicy;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One replica's connection to the table of leases. */
record LeaseRows(Table table, KeyProcess process) implements LeaseRecords {

  /** The rows that all replicas share. */
  static final class Table {
    final Map<String, Stored> rows = new TreeMap<>();
    final Map<String, Long> writtenAt = new TreeMap<>();

    /** If not, it is like Kubernetes: each name takes a request, and there are no sessions. */
    boolean isSql = true;

    /** Whether a table of SQL is like PostgreSQL's at read committed. */
    boolean readsWithWrites;

    private long versions;

    Map<String, Stored> select(Predicate<String> which) {
      Map<String, Stored> found = new TreeMap<>(rows);
      found.keySet().removeIf(which.negate());
      return found;
    }
  }

  @Override
  public Map<String, Stored> read(Collection<String> names) throws LeaseException {
    if (table.isSql) {
      return process.ask("read", () -> table.select(Set.copyOf(names)::contains));
    }
    Map<String, Stored> found = new TreeMap<>();
    for (String name : names) {
      found.putAll(process.ask("read", () -> table.select(name::equals)));
    }
    return found;
  }

  @Override
  public Map<String, Stored> list(String prefix) throws LeaseException {
    return process.ask("list", () -> table.select(name -> name.startsWith(prefix)));
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    return !writeAll(List.of(new Stored(record, version))).written().isEmpty();
  }

  @Override
  public WriteResults writeAll(List<Stored> writes) throws LeaseException {
    return process.ask(
        "write",
        () -> {
          Set<String> written = new HashSet<>();
          for (Stored write : writes) {
            if (hasVersion(write)) {
              written.add(put(write.record()));
            }
          }
          return new WriteResults(written, Map.of());
        });
  }

  @Override
  public boolean readsWithWrites() {
    return table.isSql && table.readsWithWrites;
  }

  /** Other replicas may write between the two statements. */
  @Override
  public Optional<WrittenAndRead> writeThenRead(List<Stored> writes, Collection<String> names)
      throws LeaseException {
    return Optional.of(new WrittenAndRead(writeAll(writes).written(), read(names)));
  }

  @Override
  public Set<String> touch(List<LeaseRecord> held) throws LeaseException {
    return process.ask(
        "touch",
        () -> {
          Set<String> written = new HashSet<>();
          for (LeaseRecord record : held) {
            Stored row = row(record);
            if (row != null && row.record().equals(record)) {
              written.add(put(record));
            }
          }
          return written;
        });
  }

  @Override
  public void delete(List<Stored> free) throws LeaseException {
    process.ask(
        "delete",
        () ->
            table
                .rows
                .keySet()
                .removeAll(
                    free.stream()
                        .filter(this::hasVersion)
                        .map(row -> row.record().name())
                        .toList()));
  }

  private boolean hasVersion(Stored expected) {
    Stored row = row(expected.record());
    return expected.version().equals(row == null ? NO_VERSION : row.version());
  }

  private @Nullable Stored row(LeaseRecord record) {
    return table.rows.get(record.name());
  }

  private String put(LeaseRecord record) {
    table.rows.put(record.name(), new Stored(record, Long.toString(++table.versions)));
    table.writtenAt.put(record.name(), process.world.now);
    return record.name();
  }

  @Override
  public boolean readsInOneRequest() {
    return table.isSql;
  }

  @Override
  public boolean allowsSessions() {
    return table.isSql;
  }

  @Override
  public CallPolicy callPolicy() {
    return new CallPolicy(table.isSql ? 1_000 : 1, table.isSql ? 1 : 8, Duration.ofMillis(200));
  }

  @Override
  public String description() {
    return "a simulated table";
  }

  @Override
  public void close() {}
}

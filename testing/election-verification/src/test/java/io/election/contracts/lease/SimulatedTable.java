package io.election.contracts.lease;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A table of leases that an operator edits, purges and restores, and whose reads may lag. */
final class SimulatedTable implements LeaseRecords {
  private final World world;

  /** All versions of each row by their time; an empty one stands for a deletion. */
  private final Map<String, NavigableMap<Long, Optional<Stored>>> history;

  /** Has the count of versions and the faults that all replicas share. */
  private final SimulatedTable shared;

  /** The age of the state that the next read gets. */
  LongSupplier lagNanos = () -> 0;

  Predicate<LeaseRecord> isRefused = record -> false;
  long rowVersions;

  /** If false, the floor and each release take a read of their own, as up to 0.4.0. */
  boolean savesRequests = true;

  SimulatedTable(World world) {
    this.world = world;
    this.history = new TreeMap<>();
    this.shared = this;
  }

  /** The same rows for one replica, whose reads may have a lag of their own. */
  SimulatedTable(SimulatedTable shared) {
    this.world = shared.world;
    this.history = shared.history;
    this.shared = shared;
    this.lagNanos = () -> shared.lagNanos.getAsLong();
  }

  private Map<String, Stored> rowsAt(long nanos, Collection<String> names) {
    Map<String, Stored> rows = new TreeMap<>();
    for (String name : names) {
      Optional.ofNullable(history.get(name))
          .map(versions -> versions.floorEntry(nanos))
          .flatMap(Map.Entry::getValue)
          .ifPresent(row -> rows.put(name, row));
    }
    return rows;
  }

  Map<String, Stored> rows() {
    return rowsAt(world.nowNanos(), history.keySet());
  }

  @Nullable Stored row(String name) {
    return rowsAt(world.nowNanos(), List.of(name)).get(name);
  }

  /** Replaces or deletes a row, and leaves its version to the caller. */
  void set(String name, @Nullable Stored row) {
    history
        .computeIfAbsent(name, first -> new TreeMap<>())
        .put(world.nowNanos(), Optional.ofNullable(row));
  }

  void put(LeaseRecord record) {
    set(record.name(), new Stored(record, Long.toString(++shared.rowVersions)));
  }

  void restore(Map<String, Stored> backup) {
    history.keySet().forEach(name -> set(name, backup.get(name)));
  }

  @Override
  public Map<String, Stored> read(Collection<String> names) {
    return rowsAt(world.nowNanos() - lagNanos.getAsLong(), names);
  }

  @Override
  public Map<String, Stored> list(String prefix) {
    return read(history.keySet().stream().filter(name -> name.startsWith(prefix)).toList());
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    if (shared.isRefused.test(record)) {
      throw new LeaseException("a trigger refuses the row", null);
    }
    Stored row = row(record.name());
    boolean isLatest = version.equals(row == null ? NO_VERSION : row.version());
    if (isLatest) {
      put(record);
    }
    return isLatest;
  }

  @Override
  public Set<String> touch(List<LeaseRecord> held) {
    Set<String> touched = new HashSet<>();
    for (LeaseRecord record : held) {
      Stored row = row(record.name());
      if (row != null && row.record().equals(record)) {
        put(record);
        touched.add(record.name());
      }
    }
    return touched;
  }

  @Override
  public Set<String> releaseUnread(Map<Grant, LeaseRecord> released) {
    Set<String> written = new HashSet<>();
    released.forEach(
        (grant, next) -> {
          Stored row = row(grant.name());
          if (savesRequests
              && row != null
              && grant.owner().equals(row.record().holder())
              && grant.token() == row.record().token()
              && row.record().wanted().isEmpty()
              && !shared.isRefused.test(next)) {
            put(next);
            written.add(grant.name());
          }
        });
    return written;
  }

  @Override
  public boolean readsInOneRequest() {
    return savesRequests;
  }

  @Override
  public boolean allowsSessions() {
    return true;
  }

  @Override
  public String description() {
    return "a simulated table";
  }

  @Override
  public void close() {}
}

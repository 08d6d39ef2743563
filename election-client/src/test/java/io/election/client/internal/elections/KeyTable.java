package io.election.client.internal.elections;

import io.election.api.lease.CallPolicy;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Records in memory that report each request. */
class KeyTable implements LeaseRecords {
  final Map<String, Stored> rows = new ConcurrentHashMap<>();

  /** Hears each request before it is done, and may block. */
  volatile Consumer<String> listener = request -> {};

  /** If not, it is like records that were written for version 1.0. */
  volatile boolean deletes = true;

  private final AtomicLong versions = new AtomicLong();

  @Override
  public Map<String, Stored> read(Collection<String> names) {
    listener.accept("read " + names);
    Map<String, Stored> found = new HashMap<>();
    names.forEach(name -> found.compute(name, (same, none) -> rows.get(name)));
    return found;
  }

  @Override
  public Map<String, Stored> list(String prefix) {
    listener.accept("list " + prefix);
    Map<String, Stored> found = new HashMap<>(rows);
    found.keySet().removeIf(name -> !name.startsWith(prefix));
    return found;
  }

  @Override
  public Map<String, Stored> list(String prefix, int enough) {
    Map<String, Stored> found = list(prefix);
    new TreeSet<>(found.keySet()).stream().skip(enough).forEach(found::remove);
    return found;
  }

  @Override
  public boolean write(LeaseRecord record, String version) {
    listener.accept("write " + record.name());
    Stored next = new Stored(record, Long.toString(versions.incrementAndGet()));
    return next.equals(
        rows.compute(
            record.name(),
            (name, row) -> version.equals(row == null ? NO_VERSION : row.version()) ? next : row));
  }

  @Override
  public void delete(List<Stored> free) throws LeaseException {
    listener.accept("delete " + free.size());
    if (!deletes) {
      LeaseRecords.super.delete(free);
    }
    free.forEach(row -> rows.remove(row.record().name(), row));
  }

  @Override
  public boolean readsInOneRequest() {
    return true;
  }

  @Override
  public CallPolicy callPolicy() {
    return new CallPolicy(1_000, 1, Duration.ofMillis(200));
  }

  @Override
  public String description() {
    return "memory";
  }

  @Override
  public void close() {}
}

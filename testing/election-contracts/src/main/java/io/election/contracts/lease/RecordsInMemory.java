package io.election.contracts.lease;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** The simplest server that there can be. */
public final class RecordsInMemory implements LeaseRecords, LeaseServer {

  private final Map<String, Stored> records = new HashMap<>();
  private final List<Runnable> hints = new ArrayList<>();
  private long writes;

  @Override
  public synchronized Map<String, Stored> read(Collection<String> names) {
    Map<String, Stored> found = new HashMap<>();
    names.stream().filter(records::containsKey).forEach(name -> found.put(name, records.get(name)));
    return found;
  }

  @Override
  public synchronized Map<String, Stored> list(String prefix) {
    return read(records.keySet().stream().filter(name -> name.startsWith(prefix)).toList());
  }

  @Override
  public synchronized boolean write(LeaseRecord record, String version) {
    Stored present = records.get(record.name());
    if (!version.equals(present == null ? NO_VERSION : present.version())) {
      return false;
    }
    records.put(record.name(), new Stored(record, String.valueOf(++writes)));
    if (present == null || !present.record().equals(record)) {
      hints.forEach(Runnable::run);
    }
    return true;
  }

  @Override
  public synchronized Set<String> releaseUnread(Map<Grant, LeaseRecord> released) {
    Set<String> written = new HashSet<>();
    released.forEach(
        (grant, next) -> {
          Stored present = records.get(grant.name());
          if (present != null
              && grant.owner().equals(present.record().holder())
              && grant.token() == present.record().token()
              && present.record().wanted().isEmpty()
              && write(next, present.version())) {
            written.add(grant.name());
          }
        });
    return written;
  }

  @Override
  public boolean readsInOneRequest() {
    return true;
  }

  /** As an administrator does who does not know better. */
  public synchronized void delete(String name) {
    records.remove(name);
  }

  @Override
  public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
    return new RecordBackend(new DistantRecords(this, network), clock);
  }

  @Override
  public synchronized void onChange(Runnable hint) {
    hints.add(hint);
  }

  @Override
  public void restart() {}

  @Override
  public String description() {
    return "memory";
  }

  @Override
  public void close() {}
}

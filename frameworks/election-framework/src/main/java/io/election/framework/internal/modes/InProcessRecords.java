package io.election.framework.internal.modes;

import io.election.api.lease.JobStore;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.internal.KeyRecords;
import io.election.tasks.internal.MemoryJobStore;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Lease records that no other replica sees, for the tests of an application. */
@KeyRecords.Private
final class InProcessRecords implements LeaseRecords {

  private final Map<String, Stored> records = new HashMap<>();
  private final JobStore jobs = new MemoryJobStore();
  private long writes;

  @Override
  public synchronized Map<String, Stored> read(Collection<String> names) {
    Map<String, Stored> found = new HashMap<>();
    for (String name : names) {
      Stored stored = records.get(name);
      if (stored != null) {
        found.put(name, stored);
      }
    }
    return found;
  }

  @Override
  public synchronized Map<String, Stored> list(String prefix) {
    return read(records.keySet().stream().filter(name -> name.startsWith(prefix)).toList());
  }

  @Override
  public synchronized boolean write(LeaseRecord record, String version) {
    Stored stored = records.get(record.name());
    if (!version.equals(stored == null ? NO_VERSION : stored.version())) {
      return false;
    }
    records.put(record.name(), new Stored(record, String.valueOf(++writes)));
    return true;
  }

  @Override
  public Optional<JobStore> jobStore() {
    return Optional.of(jobs);
  }

  @Override
  public String description() {
    return "this process alone, as befits a test";
  }

  /** The records stay, so that tokens go on rising after a restart. */
  @Override
  public void close() {}
}

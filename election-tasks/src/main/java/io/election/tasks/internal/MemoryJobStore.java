package io.election.tasks.internal;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Job records that no other process sees, for tests. */
public final class MemoryJobStore implements JobStore {

  private final Map<String, JobStore.Entry> records = new HashMap<>();
  private long writes;

  @Override
  public synchronized Map<String, JobStore.Entry> read(Collection<String> ids) {
    Map<String, JobStore.Entry> found = new HashMap<>(records);
    found.keySet().retainAll(Set.copyOf(ids));
    return found;
  }

  @Override
  public synchronized Optional<String> write(JobRecord record, String version) {
    JobStore.Entry stored = records.get(record.id());
    if (stored instanceof JobStore.Damaged
        || !version.equals(stored instanceof JobStore.Found found ? found.version() : NO_VERSION)) {
      return Optional.empty();
    }
    String next = String.valueOf(++writes);
    records.put(record.id(), new JobStore.Found(record, next));
    return Optional.of(next);
  }

  /** Lets a test read or change the stored data as an operator does. */
  public synchronized <T> T edit(Function<Map<String, JobStore.Entry>, T> change) {
    return change.apply(records);
  }

  @Override
  public synchronized Set<String> ids() {
    return Set.copyOf(records.keySet());
  }
}

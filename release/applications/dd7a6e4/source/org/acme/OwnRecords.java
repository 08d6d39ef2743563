package org.acme;

import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** A server that only stores records. */
final class OwnRecords implements LeaseRecords {

  private final Map<String, Stored> records = new HashMap<>();
  private long writes;

  @Override
  public synchronized Map<String, Stored> read(Collection<String> names) {
    Map<String, Stored> found = new HashMap<>(records);
    found.keySet().retainAll(names);
    return found;
  }

  @Override
  public synchronized boolean write(LeaseRecord record, String version) {
    Stored present = records.get(record.name());
    if (!version.equals(present == null ? NO_VERSION : present.version())) {
      return false;
    }
    records.put(record.name(), new Stored(record, String.valueOf(++writes)));
    return true;
  }

  @Override
  public String description() {
    return "own records";
  }

  @Override
  public void close() {}
}

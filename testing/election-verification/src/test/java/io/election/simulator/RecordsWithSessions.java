package io.election.simulator;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lets a simulated worker renew through a session, as on a database. For one thread only. */
public record RecordsWithSessions(LeaseRecords records) implements LeaseRecords {
  @Override
  public Map<String, Stored> read(Collection<String> names) throws LeaseException {
    return records.read(names);
  }

  @Override
  public Map<String, Stored> list(String prefix) throws LeaseException {
    return records.list(prefix);
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    return records.write(record, version);
  }

  @Override
  public Set<String> touch(List<LeaseRecord> held) throws LeaseException {
    Set<LeaseRecord> expected = Set.copyOf(held);
    Collection<Stored> found = read(held.stream().map(LeaseRecord::name).toList()).values();
    return writeAll(found.stream().filter(stored -> expected.contains(stored.record())).toList())
        .written();
  }

  @Override
  public Set<String> releaseUnread(Map<Grant, LeaseRecord> released) throws LeaseException {
    return records.releaseUnread(released);
  }

  @Override
  public boolean readsInOneRequest() {
    return records.readsInOneRequest();
  }

  @Override
  public boolean allowsSessions() {
    return true;
  }

  @Override
  public String description() {
    return records.description();
  }

  @Override
  public void close() {}
}

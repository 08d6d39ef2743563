package io.election.contracts.lease;

import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Records at the other end of a network. */
public record DistantRecords(LeaseRecords records, LeaseNetwork network) implements LeaseRecords {

  @Override
  public Map<String, Stored> read(Collection<String> names) throws LeaseException {
    return network.ask(() -> records.read(names));
  }

  @Override
  public Map<String, Stored> list(String prefix) throws LeaseException {
    return network.ask(() -> records.list(prefix));
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    return network.ask(() -> records.write(record, version));
  }

  @Override
  public WriteResults writeAll(List<Stored> writes) throws LeaseException {
    return network.ask(() -> records.writeAll(writes));
  }

  @Override
  public Set<String> touch(List<LeaseRecord> held) throws LeaseException {
    // The default sends no request.
    return isDefault("touch") ? Set.of() : network.ask(() -> records.touch(held));
  }

  @Override
  public Set<String> releaseUnread(Map<Grant, LeaseRecord> released) throws LeaseException {
    return isDefault("releaseUnread")
        ? Set.of()
        : network.ask(() -> records.releaseUnread(released));
  }

  @Override
  public boolean readsInOneRequest() {
    return records.readsInOneRequest();
  }

  private boolean isDefault(String name) {
    return Stream.of(records.getClass().getMethods())
        .anyMatch(
            method ->
                method.getName().equals(name) && method.getDeclaringClass() == LeaseRecords.class);
  }

  @Override
  public Optional<Stored> lastWritten(String name) {
    return records.lastWritten(name);
  }

  @Override
  public CallPolicy callPolicy() {
    return records.callPolicy();
  }

  @Override
  public boolean allowsSessions() {
    return records.allowsSessions();
  }

  @Override
  public String description() {
    return records.description();
  }

  @Override
  public void close() {
    records.close();
  }
}

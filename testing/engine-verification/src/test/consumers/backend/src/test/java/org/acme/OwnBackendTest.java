package org.acme;

import io.election.api.lease.LeaseBackend;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.DistantRecords;
import io.election.contracts.lease.LeaseBackendContract;
import io.election.contracts.lease.LeaseNetwork;
import io.election.contracts.lease.LeaseServer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** The author of a backend runs the contract on it. */
class OwnBackendTest extends LeaseBackendContract {

  @Override
  protected LeaseServer startServer() {
    return new Records(true);
  }

  @Override
  protected int seeds() {
    return 5;
  }

  static final class Records implements LeaseRecords, LeaseServer {

    private final Map<String, Stored> records = new HashMap<>();
    private final boolean comparesVersions;
    private long writes;

    Records(boolean comparesVersions) {
      this.comparesVersions = comparesVersions;
    }

    @Override
    public synchronized Map<String, Stored> read(Collection<String> names) {
      Map<String, Stored> found = new HashMap<>(records);
      found.keySet().retainAll(names);
      return found;
    }

    @Override
    public synchronized Map<String, Stored> list(String prefix) {
      return read(records.keySet().stream().filter(name -> name.startsWith(prefix)).toList());
    }

    @Override
    public synchronized boolean write(LeaseRecord record, String version) {
      Stored present = records.get(record.name());
      if (comparesVersions && !version.equals(present == null ? NO_VERSION : present.version())) {
        return false;
      }
      records.put(record.name(), new Stored(record, String.valueOf(++writes)));
      return true;
    }

    @Override
    public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
      return new RecordBackend(new DistantRecords(this, network), clock);
    }

    @Override
    public String description() {
      return "own records";
    }

    @Override
    public void restart() {}

    @Override
    public void close() {}
  }
}

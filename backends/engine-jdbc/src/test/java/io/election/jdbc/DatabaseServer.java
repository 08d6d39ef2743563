package io.election.jdbc;

import io.election.api.lease.LeaseBackend;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.DistantRecords;
import io.election.contracts.lease.LeaseNetwork;
import io.election.contracts.lease.LeaseServer;
import java.time.Duration;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/** A database on which the contract of leases is tried. Its clock decides nothing. */
record DatabaseServer(DataSource database, Runnable restarting) implements LeaseServer {

  private static final Duration TTL = Duration.ofMinutes(1);

  @Override
  public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
    return new RecordBackend(new DistantRecords(new LeaseTable(database, TTL), network), clock);
  }

  @Override
  public void restart() {
    restarting.run();
  }

  @Override
  public void close() {}
}

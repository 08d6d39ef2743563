package io.election.jdbc;

import io.election.contracts.lease.LeaseBackendContract;
import io.election.contracts.lease.LeaseServer;
import io.election.fixtures.servers.MySql;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** Leases in a MariaDB database, where that is installed. */
class MariaDbLeaseTest extends LeaseBackendContract {

  private final List<Pool.Opened> pools = new ArrayList<>();

  MySql server() throws Exception {
    return Servers.mariaDb();
  }

  String driver() {
    return "mariadb";
  }

  @Override
  protected LeaseServer startServer() throws Exception {
    Pool.Opened pool = Pool.AGROAL.open(Servers.newDatabase(server(), driver()), 3, true);
    pools.add(pool);
    return new DatabaseServer(pool.source(), server()::restart);
  }

  @AfterEach
  void closePools() {
    pools.forEach(pool -> pool.closing().run());
  }

  @Override
  protected int seeds() {
    return 1;
  }
}

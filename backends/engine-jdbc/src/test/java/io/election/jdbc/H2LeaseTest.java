package io.election.jdbc;

import io.election.contracts.lease.LeaseBackendContract;
import io.election.contracts.lease.LeaseServer;
import java.util.UUID;
import org.h2.jdbcx.JdbcConnectionPool;

/** Leases in an H2 database. */
class H2LeaseTest extends LeaseBackendContract {

  @Override
  protected LeaseServer startServer() {
    String url = "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID());
    // It keeps nothing while it is down, so it is never stopped here.
    return new DatabaseServer(JdbcConnectionPool.create(url, "sa", ""), () -> {});
  }

  @Override
  protected int seeds() {
    return 5;
  }
}

package io.election.jdbc;

import io.election.fixtures.servers.MySql;
import org.junit.jupiter.api.Tag;

/** Leases in a MySQL database, where that is installed. */
@Tag("long")
class MySqlLeaseTest extends MariaDbLeaseTest {

  @Override
  MySql server() throws Exception {
    return Servers.mySql();
  }

  @Override
  String driver() {
    return "mysql";
  }
}

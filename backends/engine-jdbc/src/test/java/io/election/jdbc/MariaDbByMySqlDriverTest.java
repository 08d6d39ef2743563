package io.election.jdbc;

import org.junit.jupiter.api.Tag;

/** The table in MariaDB, by a driver that takes it for MySQL. */
@Tag("long")
class MariaDbByMySqlDriverTest extends MariaDbTableTest {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mysql");
  }
}

package io.election.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlSweepTest extends MariaDbSweepTest {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mySql(), "mysql");
  }
}

package io.election.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlFenceTest extends MariaDbFenceTest {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mySql(), "mysql");
  }

  @Override
  String product() {
    return "mysql";
  }
}

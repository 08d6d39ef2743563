package io.election.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlJobTest extends MariaDbJobTest {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mySql(), "mysql");
  }

  @Override
  String product() {
    return "mysql";
  }
}

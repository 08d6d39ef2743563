package io.election.jdbc;

import org.junit.jupiter.api.Tag;

/** The table in MySQL. */
@Tag("long")
class MySqlTableTest extends MariaDbTableTest {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mySql(), "mysql");
  }

  @Override
  String scriptName() {
    return "schema/mysql.sql";
  }
}

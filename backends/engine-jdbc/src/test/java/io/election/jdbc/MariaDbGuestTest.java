package io.election.jdbc;

/** The whole client on MariaDB, where that is installed. */
class MariaDbGuestTest extends DatabaseGuestContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }
}

package io.election.jdbc;

/** The whole client on PostgreSQL, where that is installed. */
class PostgreSqlGuestTest extends DatabaseGuestContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }
}

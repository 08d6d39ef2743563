package io.election.jdbc;

import java.util.List;

class PostgreSqlSweepTest extends SweepContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }

  @Override
  String newUser(String name) throws Exception {
    Servers.execute(url, "CREATE USER " + name);
    return url.replaceAll("user=\\w+", "user=" + name);
  }

  @Override
  List<String> unusualSessions() {
    return List.of("SET default_transaction_isolation = serializable");
  }
}

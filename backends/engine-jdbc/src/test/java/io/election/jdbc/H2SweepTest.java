package io.election.jdbc;

import java.sql.DriverManager;
import java.util.List;

class H2SweepTest extends SweepContract {

  @Override
  String newDatabase() throws Exception {
    return closedLater(DriverManager.getConnection("jdbc:h2:mem:" + Servers.newName()))
        .getMetaData()
        .getURL();
  }

  @Override
  String newUser(String name) throws Exception {
    Servers.execute(url, "CREATE USER " + name + " PASSWORD 'key'");
    return url + ";PASSWORD=key;USER=" + name;
  }

  @Override
  List<String> unusualSessions() {
    return List.of("SET MODE Oracle", "SET MODE MySQL", "SET MODE MSSQLServer");
  }
}

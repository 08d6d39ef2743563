package io.election.jdbc;

import java.sql.DriverManager;
import java.util.List;

class H2JobTest extends JobTableContract {

  @Override
  String newDatabase() throws Exception {
    return closedLater(DriverManager.getConnection("jdbc:h2:mem:" + Servers.newName()))
        .getMetaData()
        .getURL();
  }

  @Override
  String product() {
    return "h2";
  }

  @Override
  String newUser(String name) throws Exception {
    Servers.execute(url, "CREATE USER " + name + " PASSWORD 'job'");
    return url + ";PASSWORD=job;USER=" + name;
  }

  @Override
  List<String> unusualSessions() {
    return List.of(
        "SET TIME ZONE 'Asia/Kathmandu'",
        "SET MODE Oracle",
        "SET MODE MySQL",
        "SET MODE MSSQLServer");
  }

  @Override
  int statementsOfUpdate() {
    return 2;
  }
}

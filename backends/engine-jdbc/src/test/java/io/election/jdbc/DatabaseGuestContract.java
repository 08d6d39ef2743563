package io.election.jdbc;

import io.election.client.LeasedElections;
import io.election.contracts.lease.GoodGuestContract;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import javax.sql.DataSource;

/** The whole client on a real database, without a pool, so that each connection is the client's. */
abstract class DatabaseGuestContract extends GoodGuestContract {

  private String url;
  private int serverPort;

  /** Returns the URL of a new database. */
  abstract String newDatabase() throws Exception;

  @Override
  protected final int startServer() throws Exception {
    url = newDatabase();
    Servers.execute(url, "CREATE TABLE invoices (id INT)");
    serverPort = URI.create(url.substring("jdbc:".length())).getPort();
    return serverPort;
  }

  @Override
  protected final LeasedElections.Builder client(int port) {
    String linked = url.replace(":" + serverPort + "/", ":" + port + "/");
    return JdbcElections.on(
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (source, method, arguments) ->
                    method.getName().equals("unwrap")
                        ? null
                        : DriverManager.getConnection(linked)));
  }

  @Override
  protected final void refuseOneName() throws Exception {
    try (LeasedElections first = client(serverPort).open()) {
      first.election(REFUSED).awaitLeadership(Duration.ofHours(1));
    }
    Connection operator = closedLater(DriverManager.getConnection(url));
    operator.setAutoCommit(false);
    Servers.execute(
        operator, "UPDATE election_lease SET beat = beat + 1 WHERE name = '" + REFUSED + "'");
  }
}

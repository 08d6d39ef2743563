package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import io.election.fixtures.servers.H2Server;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table in an H2 that is a process of its own. */
class H2ServerTest extends LeaseTableContract {

  @TempDir static Path directory;
  @AutoClose private static H2Server server;

  @BeforeAll
  static void start() {
    server = new H2Server(System.getProperty("java.class.path"), directory);
  }

  @Override
  String newDatabase() {
    return "jdbc:h2:tcp://127.0.0.1:"
        + server.port()
        + "/mem:"
        + Servers.newName()
        + ";DB_CLOSE_DELAY=-1";
  }

  @Override
  String scriptName() {
    return "schema/h2.sql";
  }

  @Override
  String useSchema(String name) {
    return "SET SCHEMA " + name;
  }

  @Test
  void grantAndRenewalOutlastAKill() throws Exception {
    // So late that only a checkpoint writes a commit.
    String file = "jdbc:h2:tcp://127.0.0.1:" + server.port() + "/leases;WRITE_DELAY=600000";
    assertLeads(table(file));

    server.close();
    server.start();
    assertThat(column(file, "SELECT beat FROM election_lease")).containsExactly("2");
  }

  @Test
  void callEndsWithItsThreadWhenTheConnectionDiesSilently() throws Exception {
    FaultyLink link = closedLater(new FaultyLink(server.port()));
    // This pool does not validate a connection, so the statement finds it dead.
    // It is hidden, because nothing could end the login of a spare connection.
    DataSource pool = pool(Pool.TOMCAT, through(link), 1, true);
    LeaseTable table = table(Wrapping.OPAQUE.around(pool), HASTY);
    eventually(() -> renew(table));

    link.become(State.SILENT);

    eventually(() -> failure(() -> renew(table)).startsWith("the database does not answer: "));
    table.close();
    eventually(() -> ourThreads().isEmpty());
  }

  @Test
  void spareThatDiedSilentlyIsClosed() throws Exception {
    FaultyLink link = new FaultyLink(server.port());
    DataSource pool = pool(Pool.TOMCAT, through(link), 1, true);
    LeaseTable table = table(pool, PoolContract.MODERATE);
    eventually(() -> renew(table));
    closedLater(pool.getConnection());
    closedLater(link);
    eventually(() -> renew(table));

    link.become(State.SILENT);
    table.close();

    eventually(() -> ourThreads().isEmpty());
  }

  private String through(FaultyLink link) {
    return url.replace(":" + server.port(), ":" + link.port());
  }
}

package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.ServerPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table in an H2 that is a process of its own. */
class H2ServerTest extends LeaseTableContract {

  private static final int PORT = LocalHost.freePorts(1).get(0);

  @TempDir static Path directory;
  private static Process server;

  @BeforeAll
  static void start() throws IOException {
    List<String> command =
        LocalHost.java(
            "-Dh2.bindAddress=127.0.0.1",
            "-cp",
            System.getProperty("java.class.path"),
            "org.h2.tools.Server",
            "-tcp",
            "-tcpPort",
            Integer.toString(PORT),
            "-baseDir",
            directory.toString(),
            "-ifNotExists");
    server = ServerPrograms.start(command, directory.resolve("log"), "running");
  }

  @AfterAll
  static void kill() throws InterruptedException {
    server.destroyForcibly().waitFor();
  }

  @Override
  String newDatabase() {
    return "jdbc:h2:tcp://127.0.0.1:" + PORT + "/mem:" + Servers.newName() + ";DB_CLOSE_DELAY=-1";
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
    String file = "jdbc:h2:tcp://127.0.0.1:" + PORT + "/leases;WRITE_DELAY=600000";
    assertLeads(table(file));

    kill();

    start();
    assertThat(column(file, "SELECT beat FROM election_lease")).containsExactly("2");
  }

  @Test
  void callEndsWithItsThreadWhenTheConnectionDiesSilently() throws Exception {
    FaultyLink link = closedLater(new FaultyLink(PORT));
    // This pool does not validate a connection, so the statement finds it dead.
    LeaseTable table =
        table(pool(Pool.TOMCAT, url.replace(":" + PORT, ":" + link.port()), 1, true), HASTY);
    eventually(() -> renew(table));

    link.become(State.SILENT);

    eventually(() -> failure(() -> renew(table)).startsWith("the database does not answer: "));
    table.close();
    eventually(() -> ourThreads().isEmpty());
  }
}

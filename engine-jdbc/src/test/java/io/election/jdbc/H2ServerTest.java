package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.servers.LocalHost;
import io.election.client.servers.ServerPrograms;
import io.election.client.servers.Wires;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table in an H2 that is a process of its own. */
class H2ServerTest extends DatabaseTestBase {

  private final int port = LocalHost.freePorts(1).get(0);

  private Process start(Path directory) throws IOException {
    List<String> command =
        LocalHost.java(
            "-Dh2.bindAddress=127.0.0.1",
            "-cp",
            System.getProperty("java.class.path"),
            "org.h2.tools.Server",
            "-tcp",
            "-tcpPort",
            Integer.toString(port),
            "-baseDir",
            directory.toString(),
            "-ifNotExists");
    Process server = ServerPrograms.start(command, directory.resolve("log"), "running");
    closedLater(() -> server.destroyForcibly().waitFor());
    return server;
  }

  private static String url(int port) {
    // So late that only a checkpoint writes a commit.
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/leases;WRITE_DELAY=600000";
  }

  @Test
  void grantAndRenewalOutlastAKill(@TempDir Path directory) throws Exception {
    Process server = start(directory);
    assertLeads(table(url(port)));

    server.destroyForcibly().waitFor();

    start(directory);
    assertThat(column(url(port), "SELECT beat FROM election_lease")).containsExactly("2");
  }

  @Test
  void callEndsWithItsThreadWhenTheConnectionDiesSilently(@TempDir Path directory)
      throws Exception {
    start(directory);
    Wires wires = closedLater(new Wires(List.of(port)));
    // This pool does not validate a connection, so the statement finds it dead.
    LeaseTable table = table(pool(Pool.TOMCAT, url(wires.ports().get(0)), 1, true), HASTY);
    eventually(() -> renew(table));

    wires.cut();

    eventually(() -> failure(() -> renew(table)).startsWith("the database does not answer: "));
    table.close();
    eventually(() -> ourThreads().isEmpty());
  }
}

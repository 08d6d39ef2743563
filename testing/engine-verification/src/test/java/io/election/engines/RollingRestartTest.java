package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rule R2 in the example application: its leader is stopped again and again during a job that is
 * longer than a lease, and no two runs overlap. The example must have been built with -Pengines.
 */
@Tag("long")
@Timeout(600)
class RollingRestartTest {

  private static final int RESTARTS = 5;
  private static final Path EXAMPLE = Path.of("../../examples/scheduled-job");

  /** Leases that a busy machine can renew. */
  private static final List<String> SETTINGS =
      List.of(
          "JOB_WORK=15s",
          "ELECTION_TIMEOUT_MIN=4s",
          "ELECTION_TIMEOUT_MAX=6s",
          "ELECTION_HEARTBEAT_INTERVAL=500ms",
          "ELECTION_CLIENT_TTL=10s");

  @TempDir private Path directory;

  @Test
  void asMembers() throws Exception {
    restartLeaders("raft");
  }

  @Test
  void onItsDatabase() throws Exception {
    restartLeaders("jdbc");
  }

  @Test
  void onEtcd() throws Exception {
    try (Server server = Server.of("etcd")) {
      restartLeaders("etcd", "ELECTION_ETCD_ENDPOINTS=" + EtcdServers.addresses(server.ports()));
    }
  }

  private void restartLeaders(String engine, String... environment) throws Exception {
    List<String> variables = Stream.concat(SETTINGS.stream(), Stream.of(environment)).toList();
    ExampleProcess example = new ExampleProcess(directory, engine, variables);
    try (URLClassLoader h2 = new URLClassLoader(new URL[] {h2Jar()})) {
      example.await(() -> LocalHost.page(example.port(1), "/invoices").contains("latest"));
      try (Connection database = connect(h2, example.port(0))) {
        long term = 0;
        for (int restart = 0; restart < RESTARTS; restart++) {
          term = awaitRunAfter(database, term);
          long node = number(database, "select max(node) from job_run where term = " + term);
          example.signal("TERM", (int) node);
        }
        awaitRunAfter(database, term);
        checkRuns(database);
      }
    } finally {
      example.stop();
    }
  }

  private static void checkRuns(Connection database) {
    String pairs = "select count(*) from job_run a join job_run b on a.id < b.id where ";
    assertThat(number(database, pairs + "a.ended_at is null or a.ended_at > b.begun_at"))
        .as("runs that began before an earlier one had ended")
        .isZero();
    assertThat(number(database, pairs + "a.term > b.term")).as("tokens that fell").isZero();
    assertThat(number(database, "select count(*) from job_run where outcome = 'issued'"))
        .as("runs that did their work")
        .isGreaterThanOrEqualTo(RESTARTS);
  }

  /** Returns the term of the run, which has only just begun. */
  private static long awaitRunAfter(Connection database, long term) {
    String latest = "select max(term) from job_run";
    LocalHost.await(() -> number(database, latest) > term);
    return number(database, latest);
  }

  /** The driver that the example itself uses. */
  private static URL h2Jar() throws IOException {
    Path libraries = EXAMPLE.resolve("target/quarkus-app/lib/main");
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, "com.h2database.h2-*")) {
      return jars.iterator().next().toUri().toURL();
    }
  }

  private static Connection connect(ClassLoader h2, int port)
      throws ReflectiveOperationException, SQLException {
    Properties login = new Properties();
    login.setProperty("user", "job");
    login.setProperty("password", "job");
    Driver driver =
        h2.loadClass("org.h2.Driver").asSubclass(Driver.class).getConstructor().newInstance();
    return driver.connect("jdbc:h2:tcp://127.0.0.1:" + port + "/invoices", login);
  }

  private static long number(Connection database, String query) {
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      rows.next();
      return rows.getLong(1);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }
}

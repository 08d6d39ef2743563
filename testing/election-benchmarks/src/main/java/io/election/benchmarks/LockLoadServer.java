package io.election.benchmarks;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PostgreSql;
import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The processes that grant the locks in {@link LockLoadBenchmark}.
 *
 * @param address the JDBC URL, or the addresses of the nodes
 * @param databaseUrl the database of an application's transactions
 */
record LockLoadServer(String address, String databaseUrl, List<Long> pids, Runnable stop)
    implements AutoCloseable {

  static final String USUAL = "postgresql,mariadb,raft";
  static final String ALL = USUAL + ",distant";

  static LockLoadServer start(String kind) throws IOException {
    return switch (kind) {
      case "postgresql" -> postgreSql();
      case "distant" -> distant();
      case "mariadb" -> mariaDb();
      default -> raft();
    };
  }

  private static LockLoadServer postgreSql() throws IOException {
    PostgreSql server = startPostgreSql();
    server.restartWithSyncs();
    String url = server.url("postgres");
    return new LockLoadServer(url, url, List.of(server.pid()), server::close);
  }

  private static LockLoadServer distant() throws IOException {
    PostgreSql server = startPostgreSql();
    DistantDatabase proxy = new DistantDatabase(server);
    return new LockLoadServer(
        proxy.url(),
        proxy.url(),
        List.of(server.pid()),
        () -> {
          try (server) {
            proxy.close();
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        });
  }

  private static PostgreSql startPostgreSql() throws IOException {
    return PostgreSql.start(PostgreSql.programs().orElseThrow(() -> missing("PostgreSQL")));
  }

  private static LockLoadServer mariaDb() throws IOException {
    MySql server = MySql.startMariaDb(MySql.mariaDbProgram().orElseThrow(() -> missing("MariaDB")));
    String url =
        "jdbc:mariadb://127.0.0.1:"
            + server.port()
            + "/shop?user=root&createDatabaseIfNotExist=true";
    return new LockLoadServer(url, url, List.of(server.pid()), server::close);
  }

  private static LockLoadServer raft() throws IOException {
    ProcessCluster nodes =
        new ProcessCluster(
            Programs.node(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), List.of()));
    nodes.startAll();
    LockLoadServer database = postgreSql();
    LocalHost.await(() -> ProcessCluster.NODES.stream().anyMatch(node -> leads(nodes, node)));
    return new LockLoadServer(
        ProcessCluster.NODES.stream().map(nodes::url).collect(Collectors.joining(",")),
        database.databaseUrl(),
        ProcessCluster.NODES.stream().map(nodes::pid).toList(),
        () -> {
          nodes.close();
          database.close();
        });
  }

  private static boolean leads(ProcessCluster nodes, int node) {
    return LocalHost.sum(nodes.page(node, "/q/metrics"), "election_leader\\{") == 1;
  }

  private static RuntimeException missing(String program) {
    return new BenchmarkOptions.Unusable(program + " is not installed");
  }

  /** The keys that make an application use this server. */
  List<String> settings() {
    return address.startsWith("jdbc:")
        ? List.of("election.engine=jdbc")
        : List.of(
            "election.engine=raft",
            "election.schedule.store=jdbc",
            "election.client.urls=" + address);
  }

  /** Its processor time so far. PostgreSQL has one child for each connection. */
  double processorMillis() throws IOException {
    long ticks = 0;
    for (long pid : pids) {
      for (ProcessHandle child : ProcessHandle.of(pid).orElseThrow().children().toList()) {
        try {
          ticks += Readings.ticks(child.pid());
        } catch (IOException ended) {
          // Its parent counts it.
        }
      }
      ticks += Readings.ticksWithEndedChildren(pid);
    }
    return ticks * 10.0;
  }

  @Override
  public void close() {
    stop.run();
  }
}

package io.election.engines;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.exceptionsorter.PostgreSQLExceptionSorter;
import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leadership;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.etcd.EtcdElections;
import io.election.fixtures.servers.EtcdServers;
import io.election.jdbc.JdbcElections;
import io.election.kubernetes.KubernetesElections;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A process that wants to lead, and prints its token and the time whenever it finds that it does.
 */
public final class CandidateProcess {

  private static final long PAUSE_NANOS = 1_000_000;

  private CandidateProcess() {}

  /** Takes the engine, the ttl, and the ports of the server. */
  public static void main(String... arguments) throws SQLException {
    List<Integer> ports = Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
    String name = "candidate-" + ProcessHandle.current().pid();
    Election election =
        open(arguments[0], name, Duration.parse(arguments[1]), ports).election("billing");
    boolean knowsLeader = false;
    while (true) {
      long before = System.nanoTime();
      Optional<Leadership> leadership = election.leadership();
      long after = System.nanoTime();
      leadership.ifPresent(led -> System.out.println(led.term() + " " + before + " " + after));
      if (!knowsLeader && election.leader().isPresent()) {
        knowsLeader = true;
        System.out.println(Candidates.TAKES_PART);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  static Elections open(String engine, String name, Duration ttl, List<Integer> ports)
      throws SQLException {
    String urls = EtcdServers.addresses(ports);
    if (engine.equals("raft")) {
      ElectionClient client = ElectionClient.connect(urls).name(name).ttl(ttl).open();
      Runtime.getRuntime().addShutdownHook(new Thread(client::close));
      return client;
    }
    LeasedElections elections = on(engine, ports).name(name).ttl(ttl).open();
    Runtime.getRuntime().addShutdownHook(new Thread(elections::close));
    return elections;
  }

  /** Describes a client of the server of an engine other than {@code raft}. */
  public static LeasedElections.Builder on(String engine, List<Integer> ports) throws SQLException {
    String urls = EtcdServers.addresses(ports);
    return switch (engine) {
      case "etcd" -> EtcdElections.on(urls);
      case "jdbc" ->
          JdbcElections.on(
              pool(
                  "jdbc:postgresql://"
                      + urls.replace("http://", "")
                      + "/postgres?user=election&targetServerType=primary"));
      case "kubernetes" ->
          KubernetesElections.connect(Kubernetes.access(ports.get(0), Kubernetes.POD));
      default -> throw new IllegalArgumentException(engine);
    };
  }

  /** Opens a pool for PostgreSQL, as Quarkus makes one. */
  public static AgroalDataSource pool(String url) throws SQLException {
    return AgroalDataSource.from(
        new AgroalDataSourceConfigurationSupplier()
            .connectionPoolConfiguration(
                pool ->
                    pool.maxSize(20)
                        .acquisitionTimeout(Duration.ofSeconds(5))
                        .exceptionSorter(new PostgreSQLExceptionSorter())
                        .connectionFactoryConfiguration(connection -> connection.jdbcUrl(url))));
  }
}

package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Boot jars in the other modes. */
@Tag("long")
@Timeout(600)
class SpringBootModesIT {

  @TempDir private static Path directory;
  private static BootBuild build;

  private final List<BootReplica> replicas = new ArrayList<>();

  @BeforeAll
  @Timeout(1800)
  static void buildJars() throws Exception {
    build = new BootBuild(directory, Kind.BARE, Kind.BACKENDS, Kind.AOT, Kind.FLYWAY);
  }

  @AfterEach
  void killReplicas() {
    replicas.forEach(BootReplica::close);
  }

  private BootReplica start(Kind kind, List<String> keys) throws Exception {
    BootReplica replica = new BootReplica(build.jar(kind), directory, keys);
    replicas.add(replica);
    replica.awaitReady();
    return replica;
  }

  /** Waits until a replica begins a run with a higher token, and returns that replica. */
  private BootReplica awaitLeaderAfter(long token) {
    Predicate<BootReplica> leads =
        replica -> replica.runs().stream().anyMatch(run -> run.token() > token);
    LocalHost.await(() -> replicas.stream().anyMatch(leads));
    return replicas.stream().filter(leads).findFirst().orElseThrow();
  }

  /** The first replica leads, and hands over to the second when it stops. */
  private void handsOver(Kind kind, List<String> keys) throws Exception {
    BootReplica first = start(kind, keys);
    first.awaitNextRun();
    BootReplica second = start(kind, keys);
    long token = first.awaitNextRun();

    first.stop();

    assertThat(second.awaitNextRun()).isGreaterThan(token);
    BootReplica.assertNoOverlap(replicas);
  }

  @Test
  void threeReplicasAreTheMembersWithoutADatabase() throws Exception {
    List<Integer> ports = Ports.consecutive(3);
    IntFunction<List<String>> keys =
        id ->
            List.of(
                "node.id=" + id,
                "job.millis=3000",
                "election.timeout.min=2s",
                "election.timeout.max=4s",
                "election.data-dir=" + directory.resolve("members"),
                "election.members.1=127.0.0.1:" + ports.get(0),
                "election.members.2=127.0.0.1:" + ports.get(1),
                "election.members.3=127.0.0.1:" + ports.get(2));
    for (int id = 1; id <= 3; id++) {
      start(Kind.BARE, keys.apply(id));
    }
    BootReplica stopped = awaitLeaderAfter(0);
    long token = stopped.awaitNextRun();
    stopped.stop();
    assertThat(stopped.lastRun().outcome()).as(stopped::output).isEqualTo("written");
    int id = replicas.indexOf(stopped) + 1;
    start(Kind.BARE, keys.apply(id));

    BootReplica killed = awaitLeaderAfter(token);
    token = killed.awaitNextRun();
    killed.close();

    assertThat(awaitLeaderAfter(token)).isNotSameAs(killed);
    BootReplica.assertNoOverlap(replicas);
  }

  @Test
  void asClientsOfACluster() throws Exception {
    SingleNode.serve(
        directory, url -> handsOver(Kind.BARE, List.of("election.client.urls=" + url)));
  }

  @Test
  void onEtcd() throws Exception {
    try (EtcdServers etcd = Server.Etcd.started(1)) {
      handsOver(
          Kind.BACKENDS,
          List.of("election.engine=etcd", "election.etcd.endpoints=" + etcd.addresses()));
    }
  }

  @Test
  void onKubernetes() throws Exception {
    try (LeaseApi api = new LeaseApi()) {
      handsOver(
          Kind.BACKENDS,
          List.of(
              "election.engine=kubernetes",
              "kubernetes.master=" + api.address(),
              "kubernetes.namespace=shop",
              "kubernetes.auth.tryKubeConfig=false",
              "kubernetes.auth.tryServiceAccount=false"));
    }
  }

  @Test
  void processedAheadOfTime() throws Exception {
    try (Server.Database database = new Server.Database()) {
      handsOver(
          Kind.AOT,
          List.of(
              "spring.aot.enabled=true",
              "server.port=0",
              "spring.sql.init.mode=always",
              "spring.datasource.url=" + database.primary().url("postgres")));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void emptySchemaWaitsOnlyUntilFlywayHasRun(boolean migrates) throws Exception {
    try (Server.Database database = new Server.Database()) {
      BootReplica replica =
          start(
              Kind.FLYWAY,
              List.of(
                  "spring.flyway.schemas=app",
                  "spring.flyway.enabled=" + migrates,
                  "spring.datasource.url=" + database.primary().url("postgres")));
      String waits = "is not created yet";

      replica.await(
          () ->
              Stream.of(waits, "the leases are in the table public.")
                  .anyMatch(replica.output()::contains));

      assertThat(replica.output().contains(waits)).isEqualTo(!migrates);
    }
  }
}

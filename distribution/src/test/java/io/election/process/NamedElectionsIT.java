package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeadershipLost;
import io.election.client.ElectionClient;
import io.election.client.NamedElectionStatus;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that are no members lead under a real cluster, whose own leaders come and go. */
class NamedElectionsIT {

  private static final int SHARDS = 200;

  private static final List<Integer> PORTS = Ports.consecutive(3);
  private static final String URLS =
      PORTS.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));

  /** It outlasts two election timeouts. */
  private static final Duration TTL = Duration.ofSeconds(15);

  @TempDir private Path directory;

  private final ClusterObserver observer = new ClusterObserver(PORTS);
  @AutoClose private final NodeProcesses nodes = new NodeProcesses();
  @AutoClose private final StartedProcesses runs = new StartedProcesses();

  @BeforeEach
  void startNodes() {
    // With the default ones, a busy machine adds changes of leader to those that are meant.
    String[] timings = {"-Delection.timeout.min=3s", "-Delection.timeout.max=4s"};
    for (int node = 1; node <= PORTS.size(); node++) {
      nodes.put(node, NodeJar.run(directory, NodeJar.node(node, PORTS, timings)));
    }
  }

  private static NodeClient client(int node) {
    return NodeClient.of(URI.create("http://127.0.0.1:" + PORTS.get(node - 1)));
  }

  /** It says with which token it leads. */
  private LoggedProcess runReport() {
    LoggedProcess run =
        NodeJar.run(
            directory,
            Map.of("ELECTION_URL", URLS),
            List.of(),
            "run",
            "--election",
            "report",
            "--ttl",
            TTL.toSeconds() + "s",
            "sh",
            "-c",
            "echo $ELECTION_TERM; exec sleep 1000");
    runs.add(run);
    return run;
  }

  private static long awaitToken(LoggedProcess run) {
    Patiently.await().until(() -> run.output().endsWith("\n") || !run.isAlive());
    assertThat(run.output()).as(run.errors()).isNotBlank();
    return Long.parseLong(run.output().strip());
  }

  @Test
  void whoLeadsGoesOnUnderTheNextLeaderOfTheClusterAndHandsOverWhenItStops() throws Exception {
    Set<Integer> all = Set.of(1, 2, 3);
    observer.awaitAgreement(all);
    Queue<LeadershipLost> losses = new ConcurrentLinkedQueue<>();
    try (ElectionClient client = ElectionClient.connect(URLS).ttl(TTL).open();
        ElectionClient other = ElectionClient.connect(URLS).ttl(TTL).open()) {
      List<Election> shards =
          IntStream.range(0, SHARDS).mapToObj(shard -> client.election("shards/" + shard)).toList();
      List<Long> tokens = new ArrayList<>();
      for (Election shard : shards) {
        shard.subscribe(
            event -> {
              if (event instanceof LeadershipLost lost) {
                losses.add(lost);
              }
            });
        tokens.add(shard.whenLeader().toCompletableFuture().get(1, TimeUnit.MINUTES).term());
      }
      Election waiting = other.election("shards/0");
      LoggedProcess first = runReport();
      long firstToken = awaitToken(first);

      client(observer.awaitAgreement(all).nodeId()).transfer();
      NamedElectionStatus unwanted =
          Patiently.await("its lease begins a moment after it is known")
              .ignoreExceptionsInstanceOf(NodeException.class)
              .until(
                  () ->
                      client(observer.awaitAgreement(all).nodeId())
                          .election("a name that nobody wants"),
                  status -> true);
      assertThat(unwanted.state()).isEqualTo("FREE");
      assertThat(shards)
          .extracting(shard -> shard.leadership().orElseThrow().term())
          .isEqualTo(tokens);

      int leader = observer.awaitAgreement(all).nodeId();
      nodes.get(leader).kill();
      Set<Integer> rest = new TreeSet<>(all);
      rest.remove(leader);
      observer.awaitAgreement(rest);

      LoggedProcess second = runReport();
      first.signal("TERM");
      assertThat(awaitToken(second)).isGreaterThan(firstToken);
      assertThat(losses).isEmpty();
      assertThat(shards)
          .extracting(shard -> shard.leadership().orElseThrow().term())
          .isEqualTo(tokens);
      assertThat(waiting.isLeader()).isFalse();
      String url = "http://127.0.0.1:" + PORTS.get(rest.iterator().next() - 1);
      String lastShard = "shards/" + (SHARDS - 1);
      try (LoggedProcess watch =
          NodeJar.readOnce(directory, "elections", "watch", lastShard, "--url", url)) {
        assertThat(watch.exitCode()).as("it ends with its reader").isZero();
        assertThat(watch.output()).contains("  " + lastShard + ": ");
      }

      client.close();
      assertThat(waiting.whenLeader().toCompletableFuture().get(1, TimeUnit.MINUTES).term())
          .isGreaterThan(tokens.get(0));
    }
  }
}

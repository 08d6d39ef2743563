package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.client.ClusterClient;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.client.NodeException;
import io.election.fixtures.nodes.TcpProxy;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Java clients and {@code run --election} keep their names and their work while the cluster's
 * leader freezes and while its members are replaced (rules K5 to K9).
 *
 * <p>{@code -Dfreezes} sets the dose. The timings are the defaults, which need a quiet machine;
 * {@code -Dslower=4} multiplies them all.
 */
@Tag("long")
class FrozenLeaderIT {

  private static final int FREEZES = Integer.getInteger("freezes", 30);
  private static final int SLOWER = Integer.getInteger("slower", 1);
  private static final Duration TTL = Duration.ofSeconds(5).multipliedBy(SLOWER);
  private static final Duration TTL_OF_RUN = Duration.ofSeconds(10).multipliedBy(SLOWER);
  private static final List<List<Integer>> ORDERS =
      List.of(
          List.of(1, 2, 3),
          List.of(1, 3, 2),
          List.of(2, 1, 3),
          List.of(2, 3, 1),
          List.of(3, 1, 2),
          List.of(3, 2, 1));

  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(6);
  private final ClusterObserver observer = new ClusterObserver(ports);
  private final NodeProcesses nodes = new NodeProcesses();
  private final StartedProcesses commands = new StartedProcesses();
  private final List<ElectionClient> clients = new ArrayList<>();

  /** The holders by their names. */
  private final Map<String, Election> elections = new TreeMap<>();

  private final Map<String, LoggedProcess> runs = new TreeMap<>();
  private final Queue<String> stoppedTasks = new ConcurrentLinkedQueue<>();
  private final Queue<String> troubles = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void startCluster() {
    List.of(1, 2, 3).forEach(this::start);
    observer.awaitAgreement(nodes);
  }

  @AfterEach
  void stopAll() {
    commands.close();
    clients.forEach(ElectionClient::close);
    nodes.close();
  }

  private void start(int id, String... more) {
    Stream<String> timings =
        SLOWER == 1
            ? Stream.of()
            : Stream.of(
                "-Delection.timeout.min=" + 500 * SLOWER + "ms",
                "-Delection.timeout.max=" + SLOWER + "s",
                "-Delection.named.max-ttl=" + TTL_OF_RUN.toSeconds() + "s");
    String[] options = Stream.concat(timings, Stream.of(more)).toArray(String[]::new);
    nodes.put(
        id, NodeJar.run(directory, NodeJar.node(id, ports.subList(0, Math.max(3, id)), options)));
  }

  private String address(int id) {
    return "127.0.0.1:" + ports.get(id - 1);
  }

  private String urls(List<Integer> ids) {
    return ids.stream().map(id -> "http://" + address(id)).collect(Collectors.joining(","));
  }

  private LoggedProcess command(String urls, String... arguments) {
    LoggedProcess command =
        NodeJar.run(directory, Map.of("ELECTION_URL", urls), List.of(), arguments);
    commands.add(command);
    return command;
  }

  /** Starts a Java client and a {@code run}, each with a name of its own. */
  private void hold(String urls) {
    String name = "java-" + clients.size();
    ElectionClient client = ElectionClient.connect(urls).ttl(TTL).onTrouble(troubles::add).open();
    clients.add(client);
    Election election = client.election(name);
    elections.put(name, election);
    election.runAsLeader(
        leadership -> {
          try {
            new CountDownLatch(1).await();
          } finally {
            stoppedTasks.add(name);
          }
        });
    String ofRun = "run-" + runs.size();
    String script = "echo $ELECTION_TERM; exec sleep 10000";
    List<String> line = new ArrayList<>(List.of("run", "--election", ofRun));
    if (SLOWER > 1) {
      line.addAll(List.of("--ttl", TTL_OF_RUN.toSeconds() + "s"));
    }
    line.addAll(List.of("sh", "-c", script));
    LoggedProcess run = command(urls, line.toArray(String[]::new));
    runs.put(ofRun, run);
    await(ofRun + " leads", () -> !run.output().isEmpty() && election.isLeader());
  }

  private static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .atMost(LoggedProcess.PATIENCE.multipliedBy(SLOWER))
        .ignoreExceptionsInstanceOf(NodeException.class)
        .until(condition);
  }

  @Test
  void everyOrderOfUrlsSurvivesAFrozenLeader() {
    ORDERS.forEach(order -> hold(urls(order)));

    for (int freeze = 0; freeze < FREEZES; freeze++) {
      freezeLeader();
    }
  }

  /** K12: a client that has just found its leader sends requests, so this waits for the stream. */
  @Test
  void clientOnItsStreamSurvivesAFrozenLeader() {
    hold(urls(List.of(1, 2, 3)));

    for (int freeze = 0; freeze < Math.min(FREEZES, 5); freeze++) {
      await("the client waits on its stream", () -> SessionStreamIT.threadsOnStreams() > 0);
      freezeLeader();
    }
  }

  @Test
  void clientsBehindABalancerSurviveAFrozenLeader() throws Exception {
    try (TcpProxy balancer = TcpProxy.hiding(ports.subList(0, 3))) {
      hold(balancer.url());
      hold(balancer.url());

      for (int freeze = 0; freeze < FREEZES; freeze++) {
        freezeLeader();
      }

      assertThat(troubles).noneMatch(trouble -> trouble.contains(TcpProxy.HIDDEN_HOST));
      LoggedProcess list = command(balancer.url(), "elections", "list");
      assertThat(list.exitCode()).as(list.errors()).isZero();
      assertThat(list.output()).contains(runs.keySet());
      LoggedProcess resign = command(balancer.url(), "resign");
      assertThat(resign.exitCode()).as(resign.errors()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clientsOfOneMemberSurviveTheReplacementOfAll(boolean keepsOneLeader) {
    hold(urls(List.of(1)));
    hold(urls(List.of(3, 2, 1)));
    LoggedProcess watch = watching("watch");
    LoggedProcess names = watching("elections", "watch");

    for (int old = 1; old <= 3; old++) {
      int fresh = old + 3;
      start(fresh, "-Delection.join=" + address(old));
      LoggedProcess replace =
          command(urls(List.of(old)), "members", "replace", "" + old, fresh + "=" + address(fresh));
      assertThat(replace.exitCode()).as(replace.errors()).isZero();
      nodes.remove(old).kill();
      if (keepsOneLeader) {
        // No change of leader then makes the clients read the members.
        await("node 4 leads", () -> transferTo(4));
      }
    }
    freezeLeader();

    long term = observer.awaitAgreement(nodes).term();
    await("watch tells of term " + term, () -> watch.output().contains("leads in term " + term));
    assertThat(names.output()).doesNotContain("nobody leads");
    runs.get("run-0").close();
    nodes.get(observer.awaitAgreement(nodes).nodeId()).signal("STOP");
    await("the holder that died is missed", () -> names.output().contains("run-0: nobody leads"));
  }

  /** Returns whether the node leads then. */
  private boolean transferTo(int id) {
    return observer.awaitAgreement(nodes).nodeId() == id
        || command(urls(List.copyOf(nodes.keySet())), "transfer", "" + id).exitCode() == 0;
  }

  /** Watches through node 1. On a busy machine, a command may give up at its start. */
  private LoggedProcess watching(String... arguments) {
    for (int tries = 1; ; tries++) {
      LoggedProcess watch = command(urls(List.of(1)), arguments);
      await("its first line", () -> !watch.output().isEmpty() || !watch.isAlive());
      if (watch.isAlive()) {
        return watch;
      }
      assertThat(tries).as(watch.errors()).isLessThan(5);
    }
  }

  /** The leader stays frozen until the next one knows every holder. */
  private void freezeLeader() {
    int leader = observer.awaitAgreement(nodes).nodeId();
    Set<Integer> rest = new TreeSet<>(nodes.keySet());
    rest.remove(leader);
    ClusterClient cluster =
        ClusterClient.of(
            rest.stream().map(id -> URI.create("http://" + address(id))).toList(),
            NodeAccess.ANONYMOUS);
    nodes.get(leader).signal("STOP");
    await(
        "the next leader knows every holder, or one has lost its name",
        () -> !haveAllGoneOn() || heldNames(cluster) == elections.size() + runs.size());
    nodes.get(leader).signal("CONT");
    observer.awaitAgreement(nodes);

    assertThat(stoppedTasks).as("tasks that were stopped; %s", troubles).isEmpty();
    assertThat(elections.values()).allMatch(Election::isLeader);
    assertThat(runs.values())
        .allSatisfy(run -> assertThat(hasGoneOn(run)).as(run.errors()).isTrue());
  }

  private boolean haveAllGoneOn() {
    return stoppedTasks.isEmpty() && runs.values().stream().allMatch(FrozenLeaderIT::hasGoneOn);
  }

  private static boolean hasGoneOn(LoggedProcess run) {
    return run.isAlive() && run.output().lines().count() == 1;
  }

  private static long heldNames(ClusterClient cluster) throws NodeException, InterruptedException {
    List<String> states = new ArrayList<>();
    for (URI leader : cluster.findLeader().leaderUrl().stream().toList()) {
      cluster.at(leader).elections("", election -> states.add(election.state()));
    }
    return states.stream().filter("HELD"::equals).count();
  }
}

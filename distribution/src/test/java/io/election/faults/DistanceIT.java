package io.election.faults;

import static io.election.faults.Distance.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.SlowLink;
import io.election.process.Patiently;
import io.election.simulator.invariant.Answer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rule V1 with delayed and lost packets: three nodes elect from cold connections, after a kill and
 * after an outage, and a distant client gets a name and keeps it through the kill.
 */
@Tag("faults")
class DistanceIT {

  private static final Map<String, String> DEFAULT_TIMINGS =
      Map.of(
          "election.heartbeat-interval", "100ms",
          "election.timeout.min", "500ms",
          "election.timeout.max", "1000ms");

  private static final int DEFAULT_RPC_TIMEOUT_MILLIS = 250;

  /** Rule L6. */
  private static final Duration PROBATION = Duration.ofSeconds(10);

  /** Automatic timings get shorter only after two quiet minutes. */
  private static final Duration TUNING = Duration.parse(System.getProperty("tuning", "PT150S"));

  @TempDir private Path directory;

  record Setup(Distance distance, String transport, String store, boolean isTls, boolean isAuto) {
    @Override
    public String toString() {
      return String.join(
          ", ",
          distance.toString(),
          transport,
          store,
          isTls ? "TLS" : "secret",
          isAuto ? "auto" : "fixed");
    }
  }

  @BeforeEach
  void needsSlowLinks() {
    Machine.assumeReadyWith(SlowLink.PROGRAMS);
  }

  /**
   * All pairs of values in ten clusters. Each distance has two opposite setups, in which another
   * choice is reversed. {@code -Donly=REGEX} selects some by their names.
   */
  static Stream<Setup> allPairs() {
    List<List<Integer>> distances =
        List.of(
            List.of(0, 0, 0),
            List.of(35, 35, 35),
            List.of(75, 75, 75),
            List.of(150, 150, 150),
            List.of(5, 35, 145));
    List<Setup> setups = new ArrayList<>();
    for (List<Integer> millis : distances) {
      for (boolean isOpposite : List.of(false, true)) {
        IntPredicate second = choice -> isOpposite != (choice == distances.indexOf(millis));
        setups.add(
            new Setup(
                new Distance(millis, second.test(0) ? 2 : 0),
                second.test(1) ? "stream" : "rest",
                second.test(2) ? "h2" : "file",
                second.test(3),
                second.test(4)));
      }
    }
    String only = "(?s).*(" + System.getProperty("only", "") + ").*";
    return setups.stream().filter(setup -> setup.toString().matches(only));
  }

  /**
   * Rule M6: the handshake fits into the timeout of a call, and so does a call, but not both. All
   * times are long, so that a busy machine changes neither.
   */
  @Test
  void nodesElectAlthoughEachFirstCallIsLate() throws Exception {
    play(
        new Setup(new Distance(List.of(150, 150, 150), 0), "rest", "file", false, false),
        Map.of(
            "election.heartbeat-interval", "200ms",
            "election.timeout.min", "1000ms",
            "election.timeout.max", "2000ms"));
  }

  /** With TLS, the handshakes just fit into the timeout at 100 ms, and do not at 150 ms. */
  @Tag("long")
  @ParameterizedTest(name = "{0} ms, TLS: {1}")
  @CsvSource({"150, false", "100, true", "150, true"})
  void defaultTimingsElectAtADistance(int millis, boolean isTls) throws Exception {
    Distance distance = new Distance(Collections.nCopies(3, millis / 2), 0);
    play(new Setup(distance, "rest", "file", isTls, false), DEFAULT_TIMINGS);
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}")
  @MethodSource("allPairs")
  void aConnectedMajorityElects(Setup setup) throws Exception {
    // Automatic timings begin with the configured ones, which have to let a call through.
    boolean keepsDefaults =
        setup.isAuto() && setup.distance().longestMillis() < DEFAULT_RPC_TIMEOUT_MILLIS;
    Map<String, String> timings =
        keepsDefaults ? DEFAULT_TIMINGS : setup.distance().recommendedTimings(directory);
    assertThat(timings.keySet()).isEqualTo(DEFAULT_TIMINGS.keySet());
    play(setup, timings);
  }

  private void play(Setup setup, Map<String, String> timings) throws Exception {
    System.out.println(setup + ": " + timings);
    Duration timeoutMax =
        Duration.ofMillis(Long.parseLong(timings.get("election.timeout.max").replace("ms", "")));
    Duration soon = Collections.max(List.of(timeoutMax, Duration.ofSeconds(1))).multipliedBy(10);
    // A lease has to outlast a fail-over of the cluster, and the client's handshakes after it.
    Duration ttl = soon.dividedBy(2).plusMillis(20L * setup.distance().longestMillis());
    Credentials credentials =
        setup.isTls() ? Credentials.certificates(directory) : Credentials.secret(directory);
    try (Cluster cluster =
        new Cluster(
            "distance-" + setup.toString().replaceAll("\\W+", "-"),
            node -> options(setup, timings, credentials.settings().apply(node)),
            credentials.trust())) {
      setup.distance().applyTo(cluster.network());
      cluster.start(NODES);
      awaitLeader(cluster, "the start", NODES, soon.plus(PROBATION));
      Path said = Files.writeString(cluster.log("client"), "");
      SandboxProcess client = startClient(cluster, credentials, ttl, said);
      awaitHolder(said, Duration.ZERO);
      if (setup.isAuto()) {
        Cluster.pass(TUNING);
      }

      int killed = cluster.awaitLeader(NODES, soon).node();
      cluster.node(killed).process().kill();
      awaitLeader(cluster, "a kill", NODES.stream().filter(id -> id != killed).toList(), soon);
      long restarted = System.nanoTime();
      cluster.start(NODES);
      cluster.awaitLeader(NODES, soon);
      Holders kept = awaitHolder(said, ttl.minusNanos(System.nanoTime() - restarted));
      assertThat(kept.count()).as("leaderships of the client").isOne();

      cluster.network().cut(NODES, NODES);
      cluster.network().forgetConnections(NODES);
      cluster.awaitMissed(NODES, soon);
      Cluster.pass(timeoutMax);
      cluster.network().heal();
      awaitLeader(cluster, "an outage", NODES, soon);
      assertThat(awaitHolder(said, Duration.ZERO).violations()).isEmpty();
      client.kill();
      cluster.judge();
    }
  }

  private static NodeOptions options(
      Setup setup, Map<String, String> timings, Map<String, String> credentials) {
    Map<String, String> settings = new HashMap<>(timings);
    settings.putAll(credentials);
    settings.put("election.security.insecure", "false");
    settings.put("election.transport", setup.transport());
    settings.put("election.storage", setup.store());
    settings.put("election.timings", setup.isAuto() ? "auto" : "fixed");
    return NodeOptions.PLAIN.withMembers(Set.copyOf(NODES)).with(settings);
  }

  private static void awaitLeader(
      Cluster cluster, String after, Collection<Integer> nodes, Duration atMost) {
    long begun = System.nanoTime();
    Answer leader = cluster.awaitLeader(nodes, atMost);
    System.out.printf(
        "  all follow node %d in term %d, %d ms after %s%n",
        leader.node(), leader.term(), (System.nanoTime() - begun) / 1_000_000, after);
  }

  private static SandboxProcess startClient(
      Cluster cluster, Credentials credentials, Duration ttl, Path said) {
    String urls = NODES.stream().map(credentials::url).collect(Collectors.joining(","));
    List<String> command = Candidates.command(urls, 1, 1, 1);
    command.addAll(1, credentials.trust());
    command.add(1, "-Dttl=" + ttl);
    command.addAll(0, List.of("sh", "-c", "exec \"$@\" >\"$0\"", said.toString()));
    SandboxProcess client =
        SandboxProcess.startTalking(cluster.network().inNode(Cluster.SPARE, command));
    client.preferToOthers();
    return client;
  }

  /** Waits until the client says that it has led at least so long after this call. */
  private static Holders awaitHolder(Path said, Duration after) {
    long then = System.nanoTime() + after.toNanos();
    return Patiently.await("the client leads its name")
        .pollInterval(Duration.ofMillis(200))
        .until(
            () -> new Holders(List.of(Files.readAllLines(said).stream())),
            holders -> holders.last().values().stream().anyMatch(led -> led.untilNanos() > then));
  }
}

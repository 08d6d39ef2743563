package io.election.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.process.Patiently;
import io.election.simulator.invariant.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three hundred clients want a thousand names, each name in three processes, while the leader of
 * the cluster hands over, dies, freezes and is cut off: never do two lead one name, and its tokens
 * rise (rules N1 to N20). It takes 15 minutes, so it is no part of a build: {@code .ci/long names}.
 */
@Tag("long")
class NamedFaultIT {

  /**
   * The clients of a JVM share the lock of its HTTP connections. On a busy machine, a hundred of
   * them wait seconds for it.
   */
  private static final int CLIENTS_OF_A_PROCESS = 25;

  private static final int PROCESSES = 12;
  private static final int NAMES = 1000;
  private static final int NAMES_OF_A_PROCESS = 3 * NAMES / PROCESSES;

  /** With the default of 5 s, these clients and a hand-over every few seconds fill two cores. */
  private static final Duration TTL = Duration.parse(System.getProperty("names.ttl", "PT10S"));

  private static final List<String> LOGGING =
      List.of(
          "-Djava.util.logging.config.file="
              + Path.of("src/test/resources/candidates-logging.properties").toAbsolutePath());

  private static final String URLS =
      Cluster.ALL.stream()
          .map(node -> "http://" + Network.address(node))
          .collect(Collectors.joining(","));

  @RegisterExtension private static final SharedCluster SHARED = new SharedCluster();

  private final Cluster cluster = SHARED.cluster();
  private final long seed = Long.getLong("seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final List<SandboxProcess> candidates = new ArrayList<>();

  @AfterEach
  void endCandidates() {
    candidates.forEach(SandboxProcess::kill);
  }

  @Test
  void neverDoTwoLeadOneName() {
    System.out.printf("Names under faults, seed %d%n", seed);
    for (int process = 0; process < PROCESSES; process++) {
      candidates.add(startCandidates(process));
    }
    awaitAllLed();

    order("calm");
    Map<String, Holders.Holder> before = awaitSettledHolders();
    repeat(20, "hand-overs", () -> cluster.order(leader(), "resign", "{}"));
    Cluster.pass(Candidates.BETWEEN_REPORTS.multipliedBy(2));
    assertThat(holders().changedSince(before)).as("led by another after a hand-over").isEmpty();

    order("restless");
    repeat(20, "kills", () -> cluster.node(leader()).process().kill());
    repeat(10, "freezes", () -> cluster.node(leader()).process().pause());
    repeat(
        10,
        "cuts",
        () -> {
          int leader = leader();
          Set<Integer> others = Cluster.without(leader);
          if (random.nextBoolean()) {
            cluster.network().part(Set.of(leader), others);
          } else {
            // The clients hear the leader, and it does not hear them.
            cluster.network().cut(Set.of(Cluster.SPARE), Set.of(leader));
          }
        });
    order("calm");
    awaitAllLed();
  }

  private void repeat(int times, String what, Runnable fault) {
    long countBefore = holders().count();
    for (int i = 0; i < times; i++) {
      fault.run();
      Cluster.pass(Duration.ofMillis(500 + random.nextInt(4000)));
      cluster.heal();
      cluster.awaitLeader();
    }
    Holders holders = holders();
    System.out.printf(
        "%d %s: %,d times somebody began to lead a name; the longest time so far without a leader"
            + " of one: %d ms%n",
        times, what, holders.count() - countBefore, holders.longestGapNanos() / 1_000_000);
    assertThat(holders.violations()).as("seed %d", seed).isEmpty();
  }

  private int leader() {
    Answer leader = cluster.awaitLeader();
    return leader.node();
  }

  /** They run on a host of their own. The log of their clients shows why a name was lost. */
  private SandboxProcess startCandidates(int process) {
    String redirected = "exec \"$@\" >\"$0\" 2>\"${0%.log}-clients.log\"";
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", redirected, output(process).toString()));
    List<String> java =
        new ArrayList<>(
            Candidates.command(URLS, CLIENTS_OF_A_PROCESS, NAMES_OF_A_PROCESS, random.nextLong()));
    java.addAll(1, List.of("-Dttl=" + TTL, "-Dfirst.name=" + process * NAMES_OF_A_PROCESS % NAMES));
    java.addAll(1, LOGGING);
    command.addAll(java);
    return SandboxProcess.startTalking(cluster.network().inNode(Cluster.SPARE, command));
  }

  private void order(String order) {
    for (SandboxProcess process : candidates) {
      try {
        process.streams().getOutputStream().write((order + "\n").getBytes(StandardCharsets.UTF_8));
        process.streams().getOutputStream().flush();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  /** Seventeen JVMs that start at once are slow, so the first leases may run out. */
  private Map<String, Holders.Holder> awaitSettledHolders() {
    Patiently.await("no name changes its holder for a ttl")
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              Map<String, Holders.Holder> before = holders().last();
              Cluster.pass(TTL);
              awaitAllLed();
              return holders().changedSince(before).isEmpty();
            });
    return holders().last();
  }

  /** A name counts as led if somebody has said so from now on. */
  private void awaitAllLed() {
    long begun = System.nanoTime();
    Patiently.await("every name is led")
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () ->
                holders().last().values().stream()
                        .filter(holder -> holder.untilNanos() > begun)
                        .count()
                    == NAMES);
  }

  private Holders holders() {
    return new Holders(IntStream.range(0, PROCESSES).mapToObj(this::printed).toList());
  }

  private Stream<String> printed(int process) {
    return Files.exists(output(process)) ? LocalHost.read(output(process)).lines() : Stream.empty();
  }

  private Path output(int process) {
    return cluster.log("candidates-" + process);
  }
}

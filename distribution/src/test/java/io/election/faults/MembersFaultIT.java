package io.election.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.NodeJar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members that change from three to five, to three, to one and to three, by the commands of the
 * guide, while leaders are killed, frozen and cut off (rules C1 to C11). Never do two nodes lead.
 */
@Tag("faults")
@Tag("long")
class MembersFaultIT {

  private static final Set<Integer> FIRST = Set.of(1, 2, 3);

  /** What the files of a node list. */
  private static final NodeOptions OF_THREE = NodeOptions.PLAIN.withMembers(FIRST);

  private static final NodeOptions OF_FIVE = NodeOptions.PLAIN;

  private final long seed = System.nanoTime();
  private final Random random = new Random(seed);
  private final Set<Integer> members = new TreeSet<>(FIRST);

  @BeforeAll
  static void assumeReady() {
    Machine.assumeReady();
  }

  @Test
  void changeByCommandAndNotByFiles() {
    try (Cluster cluster = open("members")) {
      changeTheFilesAndCutTheNetwork(cluster);
      goRound(cluster, 0.4);
      judge(cluster);
    }
  }

  /** For a night: {@code .ci/long members}, for an hour unless {@code SOAK} says how long. */
  @Test
  void changeAllTheTime() {
    long end = System.nanoTime() + Duration.parse(System.getProperty("soak", "PT1H")).toNanos();
    try (Cluster cluster = open("members-long")) {
      while (System.nanoTime() < end) {
        goRound(cluster, 1);
        judge(cluster);
      }
    }
  }

  private Cluster open(String name) {
    System.out.printf("Members that change, seed %d%n", seed);
    Cluster cluster = new Cluster(name, id -> FIRST.contains(id) ? OF_THREE : OF_FIVE);
    cluster.start(FIRST);
    cluster.awaitLeader(FIRST);
    return cluster;
  }

  private static void judge(Cluster cluster) {
    cluster.judge();
    cluster.tellHowLongNobodyLed();
  }

  /**
   * This once elected two leaders, for as long as the cut lasted: two of the three that the files
   * listed before, and three of the five that they list now.
   */
  private static void changeTheFilesAndCutTheNetwork(Cluster cluster) {
    cluster.restart(3, OF_FIVE);
    cluster.network().part(Set.of(1, 2), Set.of(3, 4, 5));
    cluster.start(Set.of(4, 5));
    cluster.awaitLeader(Set.of(1, 2));
    cluster.hold(
        "three of five by their files are no majority",
        Duration.ofSeconds(5),
        Set.of(3, 4, 5),
        answer -> !answer.isLeader());
    assertThat(cluster.node(3).output())
        .contains("the files of node 3 list 1, 2, 3, 4, 5 and are ignored");
    cluster.network().heal();
  }

  /**
   * @param troubled the share of changes during which something befalls the leader
   */
  private void goRound(Cluster cluster, double troubled) {
    for (int size : List.of(5, 3, 1, 3)) {
      while (members.size() != size) {
        cluster.start(members);
        int leader = cluster.awaitLeader(members).node();
        boolean isAdded = members.size() < size;
        int changed = any(isAdded ? Cluster.without(members) : members);
        SandboxProcess change = change(cluster, isAdded, changed, leader);
        if (random.nextDouble() < troubled) {
          trouble(cluster, leader);
          if (change.exitCode() != 0) {
            // Members that were to remain did not answer, so nothing was changed (C5).
            cluster.awaitLeader(members);
            change = change(cluster, isAdded, changed, leader);
          }
        }
        assertThat(change.exitCode()).as("the command's exit code").isZero();
        if (isAdded) {
          members.add(changed);
        } else {
          members.remove(changed);
          cluster.lose(changed);
        }
      }
    }
    cluster.start(members);
    cluster.awaitLeader(members);
  }

  private SandboxProcess change(Cluster cluster, boolean isAdded, int changed, int member) {
    return isAdded
        ? add(cluster, changed, member)
        : order(cluster, "remove", changed + "", "--even-if-unreachable");
  }

  private SandboxProcess add(Cluster cluster, int id, int member) {
    cluster
        .node(id)
        .configure(
            NodeOptions.PLAIN
                .withMembers(Set.of(id))
                .with(Map.of("election.join", Network.address(member))));
    cluster.start(Set.of(id));
    return order(cluster, "add", id + "=" + Network.address(id));
  }

  /** From the sandbox itself every node can be reached, whatever is cut. */
  private SandboxProcess order(Cluster cluster, String... words) {
    List<String> command = new ArrayList<>(List.of("members"));
    command.addAll(List.of(words));
    members.forEach(id -> command.addAll(List.of("--url", "http://" + Network.address(id))));
    return SandboxProcess.start(
        cluster.sandbox().inside(NodeJar.command(List.of(), command.toArray(String[]::new))),
        cluster.log("commands"));
  }

  private void trouble(Cluster cluster, int leader) {
    Cluster.pass(Duration.ofMillis(random.nextInt(1000)));
    Node node = cluster.node(leader);
    switch (random.nextInt(4)) {
      case 0 -> node.process().kill();
      case 1 -> node.process().pause();
      case 2 -> cluster.network().part(Set.of(leader), Cluster.without(leader));
      default -> cluster.network().cut(Set.of(leader), Cluster.without(leader));
    }
    Cluster.pass(Duration.ofMillis(500 + random.nextInt(3000)));
    cluster.network().heal();
    node.heal();
    if (!node.runs()) {
      // If it was removed meanwhile, it says so and ends.
      node.start();
    }
  }

  private int any(Collection<Integer> some) {
    return List.copyOf(some).get(random.nextInt(some.size()));
  }
}

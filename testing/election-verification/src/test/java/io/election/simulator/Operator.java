package io.election.simulator;

import io.election.api.Configuration;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.MembersChange;
import io.election.engine.Founding;
import io.election.engine.View;
import io.election.simulator.invariant.Violation;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Does to a simulated cluster what the guides tell a person to do, and waits for each step. */
final class Operator {
  /** In a quarter of a timeout each. */
  private static final int MOST_LOOKS = 8 * ChaosTrial.TIMEOUTS_TO_CONVERGE;

  private final SimulatedCluster cluster;

  Operator(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Lets time pass until the condition holds.
   *
   * @param failure the message of the violation if it never does
   */
  void await(BooleanSupplier condition, String failure) {
    for (int looks = 0; !condition.getAsBoolean(); looks++) {
      if (looks == MOST_LOOKS) {
        throw new Violation(failure);
      }
      cluster.run(cluster.setting().timeoutMaxNanos() / 4);
    }
  }

  void waitTimeouts(int count) {
    cluster.run(count * cluster.setting().timeoutMaxNanos());
  }

  /** The list that a node goes by, or the one on its disk while it is down. */
  static Configuration listOf(SimulatedNode node) {
    View view = node.view();
    return view == null ? node.disk().content().configuration() : view.configuration();
  }

  static boolean reports(SimulatedNode node, Impediment.Kind kind) {
    View view = node.view();
    Impediment impediment = view == null ? null : view.impediment();
    return impediment != null && impediment.kind() == kind;
  }

  Stream<SimulatedNode> nodesOf(long birth) {
    return cluster.nodes().stream().filter(node -> listOf(node).birth() == birth);
  }

  Optional<SimulatedNode> leaderOf(long birth) {
    return nodesOf(birth).filter(SimulatedNode::isLeader).findFirst();
  }

  SimulatedNode awaitLeader(long birth) {
    await(() -> leaderOf(birth).isPresent(), "V1: the cluster that has to go on has no leader");
    return leaderOf(birth).orElseThrow();
  }

  /**
   * Starts all nodes with {@code election.bootstrap=false}, and runs {@code members init} on the
   * first. Returns as soon as that node has stored the list, which the others may not have yet.
   */
  void init() {
    cluster.nodes().forEach(node -> node.foundClusters(Founding.ON_INIT));
    cluster.start();
    SimulatedNode asked = cluster.node(1);
    asked.initCluster();
    long endNanos =
        cluster.agenda().now()
            + ChaosTrial.TIMEOUTS_TO_CONVERGE * cluster.setting().timeoutMaxNanos();
    while (asked.disk().content().configuration().birth() == 0) {
      Violation.require(cluster.agenda().now() < endNanos, "B3: members init founds no cluster");
      cluster.run(cluster.setting().timeoutMaxNanos() / 1_000);
    }
  }

  /** Gives all nodes the defaults, addresses on loopback, and one {@code election.data-dir}. */
  void useOneMachine() {
    for (SimulatedNode node : cluster.nodes()) {
      node.isOnLoopback = true;
      node.founding = () -> Founding.byDefault(true, hasFoundedNeighbour(node));
    }
  }

  private boolean hasFoundedNeighbour(SimulatedNode node) {
    return cluster.nodes().stream()
        .filter(other -> other.id() != node.id())
        .anyMatch(other -> other.disk().content().configuration().hasSettledBirth());
  }

  /** Waits for the first leader, and returns the birth of its cluster. */
  long awaitFounding() {
    await(
        () -> cluster.leader().filter(leader -> listOf(leader).settled()).isPresent(),
        "B1: no cluster is founded");
    return listOf(cluster.leader().orElseThrow()).birth();
  }

  /** Waits until every member votes with its present directory and follows the leader. */
  SimulatedNode awaitAllMembers(long birth) {
    await(
        () -> leaderOf(birth).filter(this::leadsAllMembers).isPresent(),
        "C11: not every member votes and follows the leader");
    return awaitLeader(birth);
  }

  private boolean leadsAllMembers(SimulatedNode leader) {
    Configuration list = listOf(leader);
    return list.settled()
        && list.members().stream()
            .allMatch(
                member -> {
                  SimulatedNode node = cluster.node(member.id());
                  return member.votes()
                      && member.directory() != null
                      && node.takesPart()
                      && node.disk().content().configuration().isSameAs(list)
                      && Objects.equals(cluster.viewOf(node).leaderId(), leader.id());
                });
  }

  /** Starts a node and adds it as a voter. */
  void add(long birth, int id) {
    cluster.node(id).startIfDown();
    change(
        birth,
        new MembersChange.Add(new Member(id, "node-" + id, 7100 + id)),
        list -> list.member(id).filter(Member::votes).isPresent());
  }

  /** Removes a member, which goes on running. */
  void remove(long birth, int id) {
    change(birth, new MembersChange.Remove(id), list -> list.member(id).isEmpty());
  }

  private void change(long birth, MembersChange change, Predicate<Configuration> isMade) {
    await(
        () -> {
          SimulatedNode leader = awaitLeader(birth);
          if (isMade.test(listOf(leader))) {
            return listOf(leader).settled();
          }
          if (change.equals(new MembersChange.Remove(leader.id()))) {
            leader.steer(control -> control.transfer());
          } else {
            leader.changeMembers(change);
          }
          return false;
        },
        "C5: " + change + " is never made");
  }

  /** Kills a node and empties its data directory. */
  void empty(SimulatedNode node) {
    if (node.runs()) {
      node.crash();
    }
    cluster.disk(node.id()).lose();
    node.supersession = null;
    cluster.judge().forgot(node);
  }

  /** Cuts these nodes off from all others, until the result is run. */
  Runnable cutOff(Collection<SimulatedNode> side) {
    List<SimulatedNode> inside = List.copyOf(side);
    cluster.note("cut off: " + inside.stream().map(SimulatedNode::name).toList());
    forEachLink(inside, cluster.network()::cut);
    return () -> {
      cluster.note("the partition heals");
      forEachLink(inside, cluster.network()::mend);
    };
  }

  private interface Link {
    void change(int from, int to);
  }

  private void forEachLink(List<SimulatedNode> inside, Link link) {
    for (SimulatedNode one : inside) {
      for (SimulatedNode other : cluster.nodes()) {
        if (!inside.contains(other)) {
          link.change(one.id(), other.id());
          link.change(other.id(), one.id());
        }
      }
    }
  }
}

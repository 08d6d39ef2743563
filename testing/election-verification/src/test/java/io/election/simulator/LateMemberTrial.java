package io.election.simulator;

import io.election.api.transport.Sender;
import io.election.simulator.invariant.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A bare majority founds a cluster on one machine. Then changing majorities run or stand still,
 * while the same few nodes lose their directories again and again. No token may repeat or fall, and
 * in the end all members vote (rules B6, B8).
 */
final class LateMemberTrial implements Trial {

  @Override
  public Outcome run(SplittableRandom random, Onlookers onlookers) {
    int size = random.nextBoolean() ? 3 : 5;
    Setting setting = Setting.drawn(random).ofSize(size).preferring(Collections.nCopies(size, 1));
    SimulatedCluster cluster = new SimulatedCluster(setting, random.split(), onlookers);
    Operator operator = new Operator(cluster);
    operator.useOneMachine();
    List<SimulatedNode> nodes = shuffled(cluster.nodes(), random);
    List<SimulatedNode> late = nodes.subList(0, size / 2);
    List<SimulatedNode> founders = nodes.subList(size / 2, size);
    founders.forEach(SimulatedNode::start);
    long birth = operator.awaitFounding();
    // The founders mark their directories meanwhile.
    operator.waitTimeouts(3);
    List<SimulatedNode> losers =
        random.nextInt(4) == 0 ? shuffled(nodes, random).subList(0, size / 2) : late;
    long highest = cluster.leader().map(leader -> cluster.viewOf(leader).term()).orElse(0L);
    Optional<Sender> holder = cluster.leader().map(SimulatedNode::signature);
    for (int round = 0; round < 6; round++) {
      losers.stream().filter(_ -> random.nextBoolean()).forEach(operator::empty);
      // Founders that never meet keep the lists that accept any directory.
      List<SimulatedNode> running =
          random.nextInt(4) == 0
              ? shuffled(nodes, random).subList(0, founders.size())
              : Stream.concat(late.stream(), shuffled(founders, random).stream().limit(1)).toList();
      runOnly(cluster, running, random);
      cluster.run(random.nextLong(12 * setting.timeoutMaxNanos()));
      Optional<SimulatedNode> leader = cluster.leader();
      if (leader.isPresent()) {
        long token = cluster.viewOf(leader.get()).term();
        Optional<Sender> process = leader.map(SimulatedNode::signature);
        Violation.require(
            token > highest || (token == highest && process.equals(holder)),
            "B8: token %d follows token %d",
            token,
            highest);
        highest = token;
        holder = process;
      }
    }
    runOnly(cluster, cluster.nodes(), random);
    operator.awaitAllMembers(birth);
    return Outcome.of(cluster);
  }

  private static List<SimulatedNode> shuffled(List<SimulatedNode> nodes, SplittableRandom random) {
    List<SimulatedNode> copy = new ArrayList<>(nodes);
    Collections.shuffle(copy, random);
    return copy;
  }

  private static void runOnly(
      SimulatedCluster cluster, List<SimulatedNode> running, SplittableRandom random) {
    for (SimulatedNode node : cluster.nodes()) {
      if (running.contains(node)) {
        node.goOn();
        node.startIfDown();
      } else if (random.nextInt(3) == 0) {
        node.standStill();
      } else if (node.runs()) {
        node.crash();
      }
    }
  }
}

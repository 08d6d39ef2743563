package io.election.simulator;

import io.election.api.Role;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.VoteRequest;
import io.election.engine.Input;
import io.election.engine.Timings;
import io.election.simulator.invariant.Violation;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;

/** Nodes start cold, and their messages are slow for a while, for ever, or not at all (rule L6). */
final class ColdStartTrial implements Trial {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;

  @Override
  public Outcome run(SplittableRandom random, Onlookers onlookers) {
    int scenario = random.nextInt(6);
    if (scenario == 0) {
      return endureChaos(random, onlookers);
    }
    if (scenario == 5) {
      return answerSlowlyButInTime(random, onlookers);
    }
    Duration usual = Duration.ofMillis(1);
    Setting setting = Setting.uniform(random.nextBoolean() ? 3 : 5, Timings.DEFAULT, usual, usual);
    SimulatedCluster cluster = new SimulatedCluster(setting, random.split(), onlookers);
    cluster.start();
    cluster.nodes().forEach(node -> node.step(new Input.StartedCold()));
    switch (scenario) {
      case 1 -> warmUpSlowly(cluster, random);
      case 2 -> staySlow(cluster);
      case 3 -> voteSlowly(cluster);
      default -> failOver(cluster);
    }
    return Outcome.of(cluster);
  }

  /** For some seconds, answers are slow, and at times all are lost for longer than a lease. */
  private static void warmUpSlowly(SimulatedCluster cluster, SplittableRandom random) {
    slowDownAtTheNextWin(cluster);
    awaitWinner(cluster);
    long term = highestTerm(cluster);
    for (int stall = 0; stall < 3; stall++) {
      cluster.run(random.nextLong(SECOND / 2, SECOND));
      // A few prompt rounds prove nothing yet.
      setDelay(cluster, 1);
      cluster.run(300 * MILLISECOND);
      cluster.network().carryOnly(message -> message.response() == null);
      cluster.run(700 * MILLISECOND);
      cluster.network().carryOnly(message -> true);
      slowDown(cluster);
    }
    setDelay(cluster, 1);
    cluster.run(3 * SECOND);
    if (!cluster.agrees() || cluster.leaderships() != 1 || highestTerm(cluster) != term) {
      throw new Violation("L6: the first winner of a cold cluster did not stay");
    }
  }

  /** V1: ten seconds would be a hundred of these timeouts. A round trip takes 10 to 30 ms. */
  private static Outcome answerSlowlyButInTime(SplittableRandom random, Onlookers onlookers) {
    Duration tenth = Duration.ofMillis(10);
    Timings timings =
        new Timings(
            tenth, Duration.ofMillis(50), Duration.ofMillis(100), Duration.ofMillis(40), 0.05);
    Setting setting = Setting.uniform(3, timings, tenth, Duration.ofMillis(1));
    SimulatedCluster cluster = new SimulatedCluster(setting, random.split(), onlookers);
    cluster.start();
    cluster.nodes().forEach(node -> node.step(new Input.StartedCold()));
    awaitWinner(cluster);
    Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
    return Outcome.of(cluster);
  }

  private static void staySlow(SimulatedCluster cluster) {
    slowDown(cluster);
    Convergence.await(cluster, 2 * ChaosTrial.TIMEOUTS_TO_CONVERGE);
  }

  /** M5: the votes of each term take longer than the longest timeout. */
  private static void voteSlowly(SimulatedCluster cluster) {
    Set<Long> ripe = new HashSet<>();
    cluster
        .network()
        .carryOnly(
            message -> {
              if (message.request() instanceof VoteRequest vote && !vote.preVote()) {
                cluster.agenda().after(1_500 * MILLISECOND, () -> ripe.add(vote.term()));
                return message.response() == null || ripe.contains(vote.term());
              }
              return true;
            });
    Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
  }

  private static void failOver(SimulatedCluster cluster) {
    awaitPromptLease(cluster);
    cluster.run(SECOND);
    cluster.leader().orElseThrow().crash();
    slowDownAtTheNextWin(cluster);
    awaitPromptLease(cluster);
  }

  private static void awaitPromptLease(SimulatedCluster cluster) {
    long before = cluster.leaderships();
    awaitWinner(cluster);
    cluster.run(SECOND);
    // The lease may be over again: the slowest round trip and one interval exceed it.
    if (cluster.leaderships() == before) {
      throw new Violation("L6: a lease was delayed after a quick start or in a fail-over");
    }
  }

  private static void awaitWinner(SimulatedCluster cluster) {
    for (long waited = 0; waited < 60 * SECOND; waited += 10 * MILLISECOND) {
      cluster.run(10 * MILLISECOND);
      if (cluster.nodes().stream()
          .anyMatch(node -> node.runs() && cluster.viewOf(node).role() == Role.LEADER)) {
        return;
      }
    }
    throw new Violation("V1: nobody was elected for a minute");
  }

  private static long highestTerm(SimulatedCluster cluster) {
    return cluster.nodes().stream()
        .mapToLong(node -> cluster.viewOf(node).term())
        .max()
        .orElseThrow();
  }

  /** The votes themselves stay quick, so that no rival deposes the winner. */
  private static void slowDownAtTheNextWin(SimulatedCluster cluster) {
    cluster
        .network()
        .carryOnly(
            message -> {
              if (message.request() instanceof HeartbeatRequest) {
                slowDown(cluster);
                cluster.network().carryOnly(any -> true);
              }
              return true;
            });
  }

  /** A round trip takes 130 to 390 ms. */
  private static void slowDown(SimulatedCluster cluster) {
    setDelay(cluster, 130);
  }

  private static void setDelay(SimulatedCluster cluster, long millis) {
    for (long[] row : cluster.setting().usualDelayNanos()) {
      Arrays.fill(row, millis * MILLISECOND);
    }
  }

  /** The invariants hold whenever a probation begins. */
  private static Outcome endureChaos(SplittableRandom random, Onlookers onlookers) {
    SimulatedCluster cluster =
        new SimulatedCluster(Setting.drawn(random), random.split(), onlookers);
    Chaos chaos =
        new Chaos(cluster, random.split())
            .with(() -> cluster.nodes().forEach(node -> node.step(new Input.StartedCold())));
    return ChaosTrial.endure(cluster, chaos, random.split(), ChaosTrial.TIMEOUTS_TO_CONVERGE);
  }
}

package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engine.Timings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Fail-overs after a freeze, in which the preferred successor has a head start (rule H6). The times
 * are virtual, and follow from the seeds alone.
 */
class HeadStartTest {

  private static final int SEEDS = 200;
  private static final Duration FAR = Duration.ofMillis(150);
  private static final Duration LOOPBACK = Duration.ofNanos(200_000);

  /** One fail-over; it is split if its first term had no winner. */
  private record FailOver(Duration gap, boolean isSplit, int priorityOfWinner) {}

  /** Without the head start, one in twelve is split, and the 99th percentile is 2.8 s. */
  @Test
  void distantNodesRarelySplitTheVote() {
    List<FailOver> failOvers = failOvers(FAR, 1, List.of(1, 1, 1));

    assertThat(failOvers).filteredOn(FailOver::isSplit).hasSizeLessThan(SEEDS / 100);
    assertThat(percentile99(failOvers)).isLessThan(Duration.ofMillis(1200));
  }

  /** If a priority also shortened the head start, nine in ten would be split. */
  @Test
  void highPrioritiesLeaveTheHeadStartWhole() {
    List<FailOver> failOvers = failOvers(FAR, 1, List.of(100, 100, 100, 100, 100));

    assertThat(failOvers).filteredOn(FailOver::isSplit).hasSizeLessThan(SEEDS / 100);
  }

  @Test
  void nearbySuccessorLeadsAtTheEndOfItsPromise() {
    List<FailOver> failOvers = failOvers(LOOPBACK, 1, List.of(1, 1, 1));

    assertThat(failOvers).noneMatch(FailOver::isSplit);
    assertThat(percentile99(failOvers)).isLessThan(Timings.DEFAULT.timeoutMin().plusMillis(10));
  }

  @Test
  void nextPriorityUsuallyWinsWithinTheLongestTimeoutIfTheSuccessorFreezesToo() {
    List<FailOver> failOvers = failOvers(LOOPBACK, 2, List.of(100, 100, 10, 1, 1));

    assertThat(percentile99(failOvers)).isLessThan(Timings.DEFAULT.timeoutMax());
    assertThat(failOvers)
        .filteredOn(failOver -> failOver.priorityOfWinner() > 1)
        .hasSizeBetween(SEEDS * 8 / 10, SEEDS - 1);
  }

  /** Freezes so many nodes: the leader, and then its successors in their order. */
  private static List<FailOver> failOvers(
      Duration roundTrip, int frozen, List<Integer> priorities) {
    Setting setting =
        Setting.uniform(
                priorities.size(), Timings.DEFAULT, roundTrip.dividedBy(2), Duration.ofMillis(2))
            .preferring(priorities);
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> failOver(setting, frozen, new SplittableRandom(seed)))
        .toList();
  }

  private static FailOver failOver(Setting setting, int frozen, SplittableRandom random) {
    SimulatedCluster cluster = new SimulatedCluster(setting, random.split(), Onlookers.judging());
    cluster.start();
    while (!cluster.agrees()) {
      cluster.run(setting.heartbeatNanos());
    }
    cluster.run(setting.timeoutMinNanos() + random.nextLong(setting.heartbeatNanos()));
    SimulatedNode leader = cluster.leader().orElseThrow();
    long term = cluster.viewOf(leader).term();
    leader.standStill();
    cluster.nodes().stream()
        .filter(node -> node != leader)
        .sorted(Comparator.comparingInt(node -> -setting.priority(node.id())))
        .limit(frozen - 1L)
        .forEach(SimulatedNode::standStill);

    long fromNanos = cluster.agenda().now();
    while (cluster.leader().filter(node -> node != leader).isEmpty()) {
      cluster.run(Duration.ofMillis(1).toNanos());
    }
    SimulatedNode winner = cluster.leader().orElseThrow();
    return new FailOver(
        Duration.ofNanos(cluster.agenda().now() - fromNanos),
        cluster.viewOf(winner).term() > term + 1,
        setting.priority(winner.id()));
  }

  private static Duration percentile99(List<FailOver> failOvers) {
    return failOvers.stream().map(FailOver::gap).sorted().toList().get(SEEDS * 99 / 100 - 1);
  }
}

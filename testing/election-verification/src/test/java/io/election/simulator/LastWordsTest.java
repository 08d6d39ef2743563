package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.engine.Timings;
import io.election.simulator.invariant.Violation;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What the last words of a leader are worth, and what they would cost (rule H5). */
class LastWordsTest {

  private static final int SEEDS = 50;

  @Test
  void nextLeaderNeedsNoTimeout() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      SimulatedCluster cluster = clusterWithLeader(seed);
      SimulatedNode leader = cluster.leader().orElseThrow();

      leader.crash();
      cluster.run(cluster.setting().timings().timeoutMin().toNanos() / 10);

      assertThat(cluster.leader()).as("leader with seed %d", seed).isPresent();
    }
  }

  /** H6. A timeout drawn from 500 to 1000 ms would mostly be longer. */
  @Test
  void preferredSuccessorCampaignsAtTheEndOfItsPromise() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      SimulatedCluster cluster = clusterWithLeader(seed);
      cluster.run(Duration.ofSeconds(1).toNanos());
      SimulatedNode leader = cluster.leader().orElseThrow();
      leader.standStill();
      cluster.run(Duration.ofMillis(2).toNanos());
      Set<Integer> asking = new HashSet<>();
      cluster.afterEveryRequest((node, request) -> asking.add(request.from()));

      cluster.run(Duration.ofMillis(502).toNanos());

      assertThat(asking).as("seed %d", seed).contains(leader.id() == 1 ? 2 : 1);
    }
  }

  /** So this class would notice if the words were said too early. */
  @Test
  void twoLeadIfALeaderIsTakenForDeadThatOnlyStandsStill() {
    assertThatThrownBy(
            () -> LongStream.rangeClosed(1, SEEDS).forEach(LastWordsTest::takeFrozenLeaderForDead))
        .isInstanceOf(Violation.class);
  }

  private static void takeFrozenLeaderForDead(long seed) {
    SimulatedCluster cluster = clusterWithLeader(seed);
    SimulatedNode leader = cluster.leader().orElseThrow();
    leader.standStill();
    cluster.judge().crashed(leader);
    cluster.run(cluster.setting().timings().timeoutMin().toNanos() / 10);
    cluster.hosts().forEach(cluster::ask);
  }

  private static SimulatedCluster clusterWithLeader(long seed) {
    SimulatedCluster cluster =
        new SimulatedCluster(
            Setting.uniform(3, Timings.DEFAULT, Duration.ofMillis(1), Duration.ofMillis(2)),
            new SplittableRandom(seed),
            Onlookers.judging());
    long delay = Duration.ofMillis(10).toNanos();
    cluster.judge().tell(new DeathNoticeToHeirs(cluster, () -> delay, () -> false));
    cluster.start();
    Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
    return cluster;
  }
}

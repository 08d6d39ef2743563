package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionControl;
import io.election.api.transport.PromiseRequest;
import io.election.engine.Input;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Work that was shown a lease longer than the drain timeout keeps all of it (rules A4, H3, R3). */
class LongLeaseDrainTest {

  private static final long LEASE_NANOS = PromiseRequest.LONGEST.toNanos();

  @Test
  void handOverWaitsForTheShownLeaseAndNoInvariantObjects() {
    SplittableRandom random = new SplittableRandom(1);
    Setting setting =
        Stream.generate(() -> Setting.drawn(random))
            .filter(drawn -> drawn.timeoutMaxNanos() < LEASE_NANOS / 20)
            .findFirst()
            .orElseThrow()
            .ofSize(3)
            .brisk(random)
            .preferring(Collections.nCopies(3, 1));
    SimulatedCluster cluster = new SimulatedCluster(setting, random.split(), Onlookers.judging());
    cluster.start();
    Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
    SimulatedNode leader = cluster.leader().orElseThrow();
    leader.workElsewhere();
    leader.stopWorkAfter(() -> SimulatedNode.NEVER);
    leader.step(new Input.WorkLeaseWanted(LEASE_NANOS));
    cluster.run(LEASE_NANOS);
    assertThat(leader.drainTimeout().toNanos()).isLessThan(LEASE_NANOS / 4);

    leader.steer(ElectionControl::resign);

    cluster.run(LEASE_NANOS * 3 / 4);
    assertThat(cluster.leader()).isEmpty();
    cluster.run(LEASE_NANOS / 2);
    assertThat(cluster.leader().orElseThrow().id()).isNotEqualTo(leader.id());
  }
}

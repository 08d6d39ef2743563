package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionControl;
import io.election.api.LossReason;
import io.election.api.MembersChange;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.PromiseRequest;
import io.election.engine.Effect;
import io.election.engine.Input;
import io.election.engine.Timings;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code election.timings=auto} comes to in different networks, in virtual time (rules A1 to
 * A3).
 */
class TunedTimingsTest {

  private static final long SEED = 1;
  private static final long MILLISECOND = 1_000_000;
  private static final Timings TUNED =
      TunedTimingsTrial.tuned(Timings.DEFAULT, Duration.ofMillis(30), PromiseRequest.LONGEST);

  /** Round trips in milliseconds; made up, of the size that continents have. */
  private static final int[][] FOUR_REGIONS = {
    {1, 90, 230, 200}, {90, 1, 150, 120}, {230, 150, 1, 260}, {200, 120, 260, 1}
  };

  private final long[][] oneWayNanos = new long[6][6];
  private final SimulatedCluster cluster =
      new SimulatedCluster(
          new Setting(5, TUNED, oneWayNanos, MILLISECOND, MILLISECOND),
          new SplittableRandom(SEED),
          Onlookers.judging());

  /** What each member was last asked for by who leads. */
  private final Map<Integer, PromiseRequest> asked = new HashMap<>();

  @BeforeEach
  void start() {
    System.out.println("seed " + SEED);
    roundTrips(1);
    cluster.afterEveryEffect(
        (node, effect) -> {
          if (effect instanceof Effect.Send send
              && send.request() instanceof HeartbeatRequest heartbeat) {
            asked.remove(node.id());
            asked.put(send.peer(), heartbeat.promise());
          }
        });
    cluster.start();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 2})
  void loopbackAndALocalNetworkComeToTheFloor(double millis) {
    roundTrips(millis);
    run(119);
    assertThat(shortestMillis()).isEqualTo(500);
    run(11);
    assertThat(shortestMillis()).as("5 % a second").isBetween(299L, 350L);
    run(60);
    assertThat(shortestMillis()).isEqualTo(30);
    assertThat(cluster.leaderships()).isOne();

    leader().standStill();
    cluster.run(70 * MILLISECOND);
    assertThat(cluster.leaderships()).isEqualTo(2);
  }

  @Test
  void fourRegionsKeepTheirLeader() {
    for (int from = 1; from <= 5; from++) {
      for (int to = 1; to <= 5; to++) {
        oneWayNanos[from][to] = FOUR_REGIONS[from % 4][to % 4] * MILLISECOND / 2;
      }
    }
    run(900);
    assertThat(cluster.leaderships()).isOne();
    assertThat(shortestMillis()).isBetween(300L, 1_200L);
  }

  /** No lease of 30 ms outlasts that. */
  @Test
  void aStepFrom1To100MillisecondsCostsOneElectionAndTheWayBackNone() {
    run(190);
    roundTrips(100);
    run(120);
    assertThat(cluster.leaderships()).isEqualTo(2);

    roundTrips(1);
    run(470);
    assertThat(shortestMillis()).as("for ten minutes").isGreaterThanOrEqualTo(500);
    run(1_300);
    assertThat(shortestMillis()).isLessThan(100);
    assertThat(cluster.leaderships()).isEqualTo(2);
  }

  @Test
  void pausesOf40MillisecondsAreAllowedFor() {
    for (int pause = 0; pause < 300; pause++) {
      run(2);
      pause(cluster.node(1 + pause % 5), 40);
    }
    assertThat(cluster.leaderships()).isOne();
    assertThat(shortestMillis()).isBetween(60L, 300L);
  }

  @Test
  void lossIsMetWithMoreRounds() {
    cluster.network().disturb(0.1, 0, 0, 0, 0);
    run(200);
    assertThat(cluster.leaderships()).isOne();
    assertThat(asked.values()).allMatch(promise -> promise.intervalNanos() == 5 * MILLISECOND);
  }

  @Test
  void aSlowFollowerAloneIsAskedForMoreAndAtOnce() {
    run(190);
    SimulatedNode slow = cluster.node(leader().id() % 5 + 1);
    pause(slow, 25);
    run(1);
    assertThat(asked)
        .hasEntrySatisfying(
            slow.id(),
            promise -> assertThat(promise.lengthNanos()).isGreaterThan(37 * MILLISECOND));
    assertThat(shortestMillis()).isEqualTo(30);
  }

  @Test
  void aLeaderThatWasDeposedDoublesItAndOneThatDiedDoesNot() {
    run(5);
    SimulatedNode dead = leader();
    dead.crash();
    run(2);
    dead.start();
    run(5);
    assertThat(shortestMillis()).isEqualTo(500);

    pause(leader(), 2_000);
    run(1);
    assertThat(shortestMillis()).isEqualTo(1_000);
  }

  @Test
  void aHandOverHasTheConfiguredTime() {
    run(190);
    leader().stopWorkAfter(() -> 300 * MILLISECOND);
    leader().steer(ElectionControl::resign);
    cluster.run(5 * MILLISECOND);
    assertThat(shortestMillis()).isEqualTo(500);
  }

  @Test
  void workElsewhereKeepsTheConfiguredTime() {
    run(190);
    leader().step(new Input.WorkElsewhereExpected());
    run(300);
    assertThat(shortestMillis()).isEqualTo(500);
  }

  @Test
  void aHandOverWaitsForHalfOfALongLease() {
    run(5);
    for (int deposed = 0; deposed < 3; deposed++) {
      pause(leader(), 5_000);
      run(2);
    }
    assertThat(shortestMillis()).isEqualTo(4_000);
    leader().stopWorkAfter(() -> 1_900 * MILLISECOND);

    leader().steer(ElectionControl::resign);

    cluster.run(1_899 * MILLISECOND);
    assertThat(cluster.leader()).isEmpty();
    cluster.run(50 * MILLISECOND);
    assertThat(cluster.leader()).isPresent();
  }

  @Test
  void aMemberFarAwayCanStillBeHandedOverTo() {
    run(5);
    int far = leader().id() % 5 + 1;
    for (int near = 1; near <= 5; near++) {
      oneWayNanos[near][far] = 50 * MILLISECOND;
      oneWayNanos[far][near] = 50 * MILLISECOND;
    }
    run(190);

    leader().step(new Input.HandOverRequested(1, far, LossReason.TRANSFERRED));
    run(1);

    assertThat(leader().id()).isEqualTo(far);
  }

  @Test
  void whatADeadFollowerNeededIsNotKeptForWorkElsewhere() {
    run(40);
    SimulatedNode slow = cluster.node(leader().id() % 5 + 1);
    pause(slow, 450);
    run(1);
    assertThat(asked)
        .hasEntrySatisfying(
            slow.id(),
            promise -> assertThat(promise.lengthNanos()).isGreaterThan(600 * MILLISECOND));
    slow.crash();
    run(5);

    leader().step(new Input.WorkElsewhereExpected());
    run(1);

    assertThat(shortestMillis()).isEqualTo(500);
  }

  @Test
  void membersChangeUnderTheShortestLeaseWhileOneIsDead() {
    run(5);
    int dead = leader().id() % 5 + 1;
    int living = dead % 5 + 1;
    cluster.node(dead).crash();
    run(190);

    for (int removed : List.of(living, dead)) {
      leader().changeMembers(new MembersChange.Remove(removed));
      run(1);
    }

    assertThat(Objects.requireNonNull(leader().view()).configuration().members()).hasSize(3);
    assertThat(shortestMillis()).isEqualTo(30);
    assertThat(cluster.leaderships()).isOne();
  }

  private void roundTrips(double millis) {
    for (long[] row : oneWayNanos) {
      Arrays.fill(row, (long) (millis * MILLISECOND / 2));
    }
  }

  private void run(int seconds) {
    cluster.run(seconds * 1_000 * MILLISECOND);
  }

  private void pause(SimulatedNode node, int millis) {
    node.standStill();
    cluster.run(millis * MILLISECOND);
    node.goOn();
  }

  private SimulatedNode leader() {
    return cluster.leader().orElseThrow();
  }

  private long shortestMillis() {
    return asked.values().stream().mapToLong(PromiseRequest::lengthNanos).min().orElseThrow()
        / MILLISECOND;
  }
}

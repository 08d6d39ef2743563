package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.test.FakeElection;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code election.resign-when-unhealthy} does; the test says when it looks. */
class HealthWatchTest {

  private final FakeElection election = new FakeElection();
  private final AtomicBoolean healthy = new AtomicBoolean(true);
  @AutoClose private final HealthWatch watch = new HealthWatch(election, election, healthy::get);

  @BeforeEach
  void lead() {
    election.grant();
  }

  private void look(int times) {
    for (int look = 0; look < times; look++) {
      watch.look();
    }
  }

  @Test
  void leaderThatIsUnhealthyForAWhileHandsOverAndStandsAside() {
    healthy.set(false);
    look(HealthWatch.LOOKS_TO_STAND_ASIDE - 1);
    assertThat(election.isLeader()).isTrue();

    look(1);

    assertThat(election.leader().orElseThrow().id()).isEqualTo("2");
    assertThat(election.status().paused()).isTrue();
  }

  @Test
  void hiccupsMoveNothing() {
    for (int hiccup = 0; hiccup < 10; hiccup++) {
      healthy.set(false);
      look(HealthWatch.LOOKS_TO_STAND_ASIDE - 1);
      healthy.set(true);
      look(1);
    }

    assertThat(election.isLeader()).isTrue();
    assertThat(election.status().paused()).isFalse();
  }

  @Test
  void comesBackOnceItHasBeenHealthyForLonger() {
    healthy.set(false);
    look(HealthWatch.LOOKS_TO_STAND_ASIDE);
    healthy.set(true);

    look(HealthWatch.LOOKS_TO_COME_BACK - 1);
    assertThat(election.status().paused()).isTrue();
    look(1);
    assertThat(election.status().paused()).isFalse();
  }

  /** Its own watch of the others, or a check that needs a leader, must not keep them from one. */
  @Test
  void standsAllTheSameWhileNobodyLeads() {
    healthy.set(false);
    look(HealthWatch.LOOKS_TO_STAND_ASIDE);
    election.nobodyLeads();

    look(HealthWatch.LOOKS_TO_COME_BACK);

    assertThat(election.status().paused()).isFalse();
    look(HealthWatch.LOOKS_TO_STAND_ASIDE);
    assertThat(election.status().paused()).isFalse();
    election.leaderIs(2);
    look(HealthWatch.LOOKS_TO_STAND_ASIDE);
    assertThat(election.status().paused()).isTrue();
  }

  @Test
  void resumesNobodyWhomSomebodyElsePaused() {
    election.pause();
    healthy.set(false);
    look(HealthWatch.LOOKS_TO_STAND_ASIDE);
    healthy.set(true);
    look(HealthWatch.LOOKS_TO_COME_BACK);

    assertThat(election.status().paused()).isTrue();
  }

  /** It leads on while nobody takes over. */
  @Test
  void offersLeadershipAgainAsLongAsItLeads() {
    healthy.set(false);
    look(HealthWatch.LOOKS_TO_STAND_ASIDE);
    election.grant();

    look(1);

    assertThat(election.isLeader()).isFalse();
  }

  @Test
  void looksAgainAfterAnException() throws InterruptedException {
    CountDownLatch looks = new CountDownLatch(2);
    try (HealthWatch failing =
        new HealthWatch(
            election,
            election,
            () -> {
              looks.countDown();
              throw new IllegalStateException("a broken check");
            })) {
      failing.start();

      assertThat(looks.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }
}

package io.election.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule R5, with a lease of four seconds. */
class FailingWorkTest {

  private final FailingWork work = new FailingWork();

  private boolean fails(Duration after, int second) {
    return work.failed(after, 4_000_000_000L, Duration.ofSeconds(second).toNanos());
  }

  private boolean failsAtOnce(int second) {
    return fails(Duration.ZERO, second);
  }

  @Test
  void stopAndLateFailureEachBeginTheCountAnew() {
    assertThat(List.of(failsAtOnce(0), failsAtOnce(1))).containsOnly(false);
    work.ended();
    assertThat(List.of(failsAtOnce(2), failsAtOnce(3))).containsOnly(false);
    assertThat(fails(FailingWork.QUICK, 40)).isFalse();

    assertThat(List.of(failsAtOnce(41), failsAtOnce(42), failsAtOnce(43)))
        .containsExactly(false, false, true);
  }

  @Test
  void pausesDoubleUpToTenMinutes() {
    List<Integer> pauses = new ArrayList<>();
    int last = 0;
    for (int second = 0; second < 2_000; second++) {
      if (failsAtOnce(second)) {
        pauses.add(second - last);
        last = second;
      }
    }

    assertThat(pauses).containsExactly(2, 24, 48, 96, 192, 384, 600, 600);
  }
}

package io.election.tasks.internal.calls;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rule O9 for a name with short turns. */
class TurnsTest {

  private static long restAfter(long millis, boolean hasCalls) {
    Turns turns = new Turns(0, true);
    long end = MILLISECONDS.toNanos(millis);
    turns.asks(true, true, hasCalls, 0);
    turns.asks(true, false, hasCalls, end);
    return NANOSECONDS.toMillis(turns.restNanos(end));
  }

  @Test
  void callsRestBriefly() {
    assertThat(restAfter(149, true)).isZero();
    assertThat(restAfter(150, true)).isEqualTo(50);
  }

  @Test
  void runsRestLongEnoughForASlowPoll() {
    assertThat(restAfter(29_999, false)).isZero();
    assertThat(restAfter(30_000, false)).isEqualTo(250);
  }
}

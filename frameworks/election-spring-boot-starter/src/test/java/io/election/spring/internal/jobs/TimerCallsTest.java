package io.election.spring.internal.jobs;

import static io.election.spring.internal.jobs.TimerCalls.Kind.EITHER;
import static io.election.spring.internal.jobs.TimerCalls.Kind.FURTHER;
import static io.election.spring.internal.jobs.TimerCalls.Kind.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimerCallsTest {

  /** Makes calls of one second at these seconds, under a timer of a minute. */
  private static List<TimerCalls.Kind> kinds(boolean countsFromEnd, int... seconds) {
    TimerCalls calls = new TimerCalls(Duration.ZERO, Duration.ofMinutes(1), countsFromEnd, 0);
    return IntStream.of(seconds)
        .mapToObj(
            second -> {
              TimerCalls.Kind kind = calls.begin(TimeUnit.SECONDS.toNanos(second));
              calls.end(TimeUnit.SECONDS.toNanos(second + 1L));
              return kind;
            })
        .toList();
  }

  @Test
  void lateTicksOfAPlainTimerAreNoFurtherCalls() {
    assertThat(kinds(false, 0, 200, 201, 202, 240)).containsOnly(TICK);
    assertThat(kinds(true, 0, 200, 261)).containsOnly(TICK);
  }

  @Test
  void fixedDelayThatIsLateKeepsItsFurtherCalls() {
    assertThat(kinds(true, 0, 1, 500, 501)).containsExactly(TICK, FURTHER, TICK, FURTHER);
  }

  @Test
  void fixedRateThatIsBehindLeavesTheChoiceToTheRecord() {
    assertThat(kinds(false, 0, 1, 130, 131, 132, 133, 180))
        .containsExactly(TICK, FURTHER, TICK, EITHER, FURTHER, FURTHER, TICK);
  }
}

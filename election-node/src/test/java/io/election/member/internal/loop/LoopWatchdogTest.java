package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engine.driver.LoopProgress;
import io.election.engine.driver.PublishedView;
import io.election.fixtures.LogLines;
import io.election.fixtures.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A thread that is stuck is told about by another (rule S3). */
class LoopWatchdogTest {

  private final ManualClock clock = new ManualClock();
  private final PublishedView shown = RunningNode.shownLeader(clock);
  private final LoopProgress progress = new LoopProgress();
  private final RecordingMeter meter = new RecordingMeter();

  /** Never started: the test looks for it. */
  private final LoopWatchdog watchdog =
      new LoopWatchdog(
          1,
          Thread::currentThread,
          progress,
          LoopEnvironment.of(1, clock),
          shown,
          meter,
          Duration.ofMillis(500));

  @Test
  void stepThatDoesNotEndIsToldOnce() {
    progress.begin();

    look(LoopWatchdog.LOOKS_UNTIL_ALARM);
    assertThat(meter.stalls).isEmpty();
    look(1);
    assertThat(meter.stalls).hasSize(1);
    assertThat(shown.impediment().detail())
        .startsWith("the election's thread does not return from ")
        .endsWith("; this node neither votes nor leads until it does");

    look(100);
    assertThat(meter.stalls).hasSize(1);
  }

  /** A machine that has much to do starts a node slowly; nobody has to act. */
  @Test
  void theLogTellsOnlyWhatLastsAndInOneLine() {
    try (LogLines log = LogLines.open()) {
      progress.begin();
      look(LoopWatchdog.LOOKS_UNTIL_TOLD);
      assertThat(log.told()).isEmpty();

      look(100);

      assertThat(log.told())
          .singleElement()
          .asString()
          .startsWith("WARNING node 1: the election's thread does not return from ");
    }
  }

  @Test
  void threadThatGoesOnIsWellAgain() {
    progress.begin();
    look(10);

    progress.end();
    look(1);

    assertThat(shown.impediment()).isNull();
  }

  @Test
  void threadThatIsStuckASecondTimeIsToldAgain() {
    progress.begin();
    look(10);
    progress.end();

    progress.begin();
    look(10);

    assertThat(meter.stalls).hasSize(2);
    assertThat(shown.impediment()).isNotNull();
  }

  @Test
  void threadThatWaitsForInputIsNotStuck() {
    progress.begin();
    progress.end();

    look(100);

    assertThat(meter.stalls).hasSize(0);
  }

  @Test
  void threadThatDoesNotWakeUpIsStuck() {
    progress.scheduleWakeUp(Duration.ofMillis(100).toNanos());
    look(100);
    assertThat(meter.stalls).isEmpty();

    clock.advance(Duration.ofMillis(101));
    look(LoopWatchdog.LOOKS_UNTIL_ALARM);

    assertThat(meter.stalls).hasSize(1);
  }

  @Test
  void threadThatIsBusyWithOneStepAfterTheOtherIsNotStuck() {
    for (int step = 0; step < 100; step++) {
      progress.begin();
      look(LoopWatchdog.LOOKS_UNTIL_ALARM);
      progress.end();
    }

    assertThat(meter.stalls).hasSize(0);
  }

  private void look(int times) {
    for (int look = 0; look < times; look++) {
      watchdog.look();
    }
  }
}

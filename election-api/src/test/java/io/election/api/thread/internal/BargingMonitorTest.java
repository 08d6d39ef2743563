package io.election.api.thread.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class BargingMonitorTest {

  private enum Outcome {
    NOT_ENTERED,
    STILL_OWNED,
    LEFT
  }

  private final BargingMonitor monitor = new BargingMonitor();

  /** Otherwise an endless recursion in one request would block the whole replica for good. */
  @Test
  void aThreadThatEntersAtTheEndOfItsStackCanLeave() throws Exception {
    assertThat(enterAndLeave()).isEqualTo(Outcome.LEFT);
    FutureTask<Outcome> deep = new FutureTask<>(this::enterAsDeepAsPossible);

    Thread.ofPlatform().stackSize(256 * 1024).start(deep);

    assertThat(deep.get()).isEqualTo(Outcome.LEFT);
  }

  @SuppressWarnings("InfiniteRecursion") // The overflow ends it.
  private Outcome enterAsDeepAsPossible() {
    try {
      Outcome deeper = enterAsDeepAsPossible();
      return deeper == Outcome.NOT_ENTERED ? enterAndLeave() : deeper;
    } catch (StackOverflowError _) {
      return Outcome.NOT_ENTERED;
    }
  }

  private Outcome enterAndLeave() {
    monitor.enter();
    try {
      leaveFromBelow(8);
      return Outcome.LEFT;
    } catch (StackOverflowError _) {
      return Outcome.STILL_OWNED;
    }
  }

  /** An exception can replace one compiled frame with many interpreted ones. */
  private void leaveFromBelow(int frames) {
    if (frames == 0) {
      monitor.close();
    } else {
      leaveFromBelow(frames - 1);
    }
  }
}

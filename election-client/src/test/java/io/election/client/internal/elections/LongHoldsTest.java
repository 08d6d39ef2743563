package io.election.client.internal.elections;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LockNames;
import io.election.fixtures.LogLines;
import io.election.tasks.internal.calls.HoldingCall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A call that keeps a lock for a minute is reported once. */
class LongHoldsTest {
  @AutoClose private final LogLines log = LogLines.open();

  private final List<HoldingCall> calls = new ArrayList<>();
  private final LongHolds holds = new LongHolds(() -> calls, Runnable::run);

  private void holds(String name, long sinceSeconds, @Nullable Thread thread) {
    calls.add(
        new HoldingCall(new Object(), name, 7, SECONDS.toNanos(sinceSeconds), "Bank#pay", thread));
  }

  private List<String> warningsAt(long seconds) {
    holds.look(SECONDS.toNanos(seconds));
    return log.told().stream().filter(line -> line.contains("Bank#pay")).toList();
  }

  @Test
  void warningHasTheMethodTheWrittenKeyTheStackAndTheRemedy() {
    String name = LockNames.of("account", "ada@example.org");
    holds(name, 0, Thread.currentThread());

    assertThat(warningsAt(59)).isEmpty();
    assertThat(warningsAt(60))
        .singleElement()
        .asString()
        .contains("Bank#pay has held the key ada@example.org of the lock account for 60 s")
        .endsWith("election elections release " + name + " --hold 7");
    assertThat(log.thrown().get(log.thrown().size() - 1).getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("warningsAt"));
    assertThat(warningsAt(61)).hasSize(1);
    assertThat(warningsAt(600)).hasSize(1);
  }

  @Test
  void callWithManyKeysGetsOneWarning() {
    for (int key = 0; key < 30; key++) {
      holds(LockNames.of("account", key), key, Thread.currentThread());
    }

    assertThat(warningsAt(60)).singleElement().asString().contains("key 0 of", "29 more");
    assertThat(warningsAt(100)).hasSize(1);
  }

  @Test
  void laterCallWithoutAThreadGetsItsOwnWarning() {
    holds("Ada's import", 0, null);
    holds("export", 30, null);

    assertThat(warningsAt(60)).singleElement().asString().contains("release 'Ada'\\''s import'");
    assertThat(warningsAt(90)).hasSize(2);
  }
}

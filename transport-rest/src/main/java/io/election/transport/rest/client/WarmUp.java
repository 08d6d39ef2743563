package io.election.transport.rest.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Calls the peers for nothing, in turns, until the JVM has compiled the code that calls. A follower
 * hardly calls anybody, so it would otherwise run that code in the interpreter when its leader has
 * just died. One call is under way at a time, however many peers there are.
 */
final class WarmUp {

  /** HotSpot compiles a method after 200 calls, but looks at the count only at each 128th. */
  static final int CALLS = 300;

  /** Nodes that start together need their processors to elect a leader. */
  static final Duration AFTER_THE_START = Duration.ofSeconds(10);

  static final Duration BETWEEN_CALLS = Duration.ofMillis(50);

  private final Supplier<List<CallForNothing>> peers;
  private final BiConsumer<Duration, Runnable> timer;

  /** A call to one peer that changes nothing there. */
  interface CallForNothing {
    CompletionStage<?> make();
  }

  /**
   * @param peers those that are known by now
   * @param timer runs a task after so long
   */
  WarmUp(Supplier<List<CallForNothing>> peers, BiConsumer<Duration, Runnable> timer) {
    this.peers = peers;
    this.timer = timer;
  }

  /** Returns at once. */
  void begin() {
    tryAllLater(CALLS);
  }

  private void tryAllLater(int callsLeft) {
    timer.accept(AFTER_THE_START, () -> call(peers.get(), callsLeft));
  }

  /** A peer that does not answer is left out, until no other is left. */
  private void call(List<CallForNothing> inTurn, int callsLeft) {
    if (inTurn.isEmpty()) {
      tryAllLater(callsLeft);
      return;
    }
    CallForNothing first = inTurn.get(0);
    List<CallForNothing> others = inTurn.subList(1, inTurn.size());
    first
        .make()
        .whenComplete(
            (answer, failure) -> {
              if (failure == null) {
                callSoon(Stream.concat(others.stream(), Stream.of(first)).toList(), callsLeft - 1);
              } else {
                callSoon(others, callsLeft);
              }
            });
  }

  private void callSoon(List<CallForNothing> inTurn, int callsLeft) {
    if (callsLeft > 0) {
      timer.accept(BETWEEN_CALLS, () -> call(inTurn, callsLeft));
    }
  }
}

package io.election.transport.rest.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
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

  private final BiConsumer<Duration, Runnable> timer;

  /** A call to one peer that changes nothing there. */
  interface CallForNothing {
    CompletionStage<?> make();
  }

  /**
   * @param timer runs a task after so long
   */
  WarmUp(BiConsumer<Duration, Runnable> timer) {
    this.timer = timer;
  }

  /**
   * Returns at once.
   *
   * @param peers a call to each; a peer that fails to answer is left alone from then on
   */
  void begin(List<CallForNothing> peers) {
    callAfter(AFTER_THE_START, peers, CALLS);
  }

  private void callAfter(Duration pause, List<CallForNothing> peers, int callsLeft) {
    if (callsLeft > 0 && !peers.isEmpty()) {
      timer.accept(pause, () -> call(peers, callsLeft));
    }
  }

  private void call(List<CallForNothing> peers, int callsLeft) {
    CallForNothing first = peers.get(0);
    List<CallForNothing> others = peers.subList(1, peers.size());
    first
        .make()
        .thenApply(answered -> Stream.concat(others.stream(), Stream.of(first)).toList())
        .exceptionally(failed -> others)
        .thenAccept(next -> callAfter(BETWEEN_CALLS, next, callsLeft - 1));
  }
}

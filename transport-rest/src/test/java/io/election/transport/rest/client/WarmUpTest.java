package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WarmUpTest {

  private static final CompletableFuture<?> ANSWER = CompletableFuture.completedFuture("");
  private static final CompletableFuture<?> REFUSAL =
      CompletableFuture.failedFuture(new ConnectException());

  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<Duration> pauses = new ArrayList<>();
  private final List<Integer> called = new ArrayList<>();
  private final List<WarmUp.CallForNothing> peers = new ArrayList<>();
  private final WarmUp warmUp =
      new WarmUp(
          () -> List.copyOf(peers),
          (pause, task) -> {
            pauses.add(pause);
            timers.add(task);
          });

  @Test
  void leavesTheStartAlone() {
    begin(peer(2, ANSWER));

    assertThat(called).isEmpty();
    assertThat(pauses).containsExactly(WarmUp.AFTER_THE_START);
  }

  @Test
  void callsThePeersInTurnsAndEnds() {
    begin(peer(2, ANSWER), peer(3, ANSWER), peer(4, ANSWER));
    letTimePass();

    assertThat(called).hasSize(WarmUp.CALLS).startsWith(2, 3, 4, 2, 3, 4);
    assertThat(pauses.subList(1, pauses.size())).containsOnly(WarmUp.BETWEEN_CALLS);
  }

  @Test
  void leavesAPeerAloneThatDidNotAnswer() {
    begin(peer(2, REFUSAL), peer(3, ANSWER));
    letTimePass();

    assertThat(called).hasSize(1 + WarmUp.CALLS).containsOnlyOnce(2);
  }

  @Test
  void triesAgainLaterWhenNobodyAnswers() {
    begin(peer(2, REFUSAL));
    timers.remove().run();
    timers.remove().run();

    assertThat(called).containsExactly(2);
    assertThat(pauses).last().isEqualTo(WarmUp.AFTER_THE_START);

    peers.set(0, peer(2, ANSWER));
    letTimePass();

    assertThat(called).hasSize(1 + WarmUp.CALLS);
  }

  @Test
  void makesNoCallWhileOneIsUnderWay() {
    begin(peer(2, new CompletableFuture<>()), peer(3, ANSWER));
    letTimePass();

    assertThat(called).containsExactly(2);
  }

  @Test
  void callsPeersThatAreAddedLater() {
    begin();
    timers.remove().run();
    peers.add(peer(2, ANSWER));
    letTimePass();

    assertThat(called).hasSize(WarmUp.CALLS);
  }

  private void begin(WarmUp.CallForNothing... known) {
    peers.addAll(List.of(known));
    warmUp.begin();
  }

  private WarmUp.CallForNothing peer(int id, CompletableFuture<?> outcome) {
    return () -> {
      called.add(id);
      return outcome;
    };
  }

  private void letTimePass() {
    while (!timers.isEmpty()) {
      timers.remove().run();
    }
  }
}

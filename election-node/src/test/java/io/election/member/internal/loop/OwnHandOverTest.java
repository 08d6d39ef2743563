package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.HandOverResult;
import io.election.api.LeadershipAcquired;
import io.election.api.transport.TimeoutNowRequest;
import io.election.fixtures.Awaiting;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A hand-over waits for the leader's work, but not for work that waits for the hand-over: the clock
 * stands still here, so nothing but that lets it go on.
 */
class OwnHandOverTest {

  @Test
  void listenerThatWaitsForItIsNotWaitedFor() {
    try (RunningNode node =
        RunningNode.withListener(
            running -> {
              if (running.told.get(running.told.size() - 1) instanceof LeadershipAcquired) {
                resign(running).join();
              }
            })) {
      node.becomeLeader();

      awaitTimeoutNow(node);
    }
  }

  /** Which is interrupted too, but may not heed it. */
  @Test
  void taskThatWaitsForItIsNotWaitedFor() {
    try (RunningNode node = RunningNode.leader()) {
      node.loop.election().runAsLeader(leadership -> resign(node).join());

      awaitTimeoutNow(node);
    }
  }

  @Test
  void callThatWaitsForItIsNotWaitedFor() {
    try (RunningNode node = RunningNode.leader()) {
      GuardedCall call = GuardedCalls.begin(node.election(), "a call");
      CompletableFuture.supplyAsync(
          () -> {
            try {
              return call.proceed(() -> resign(node).thenApply(result -> result).join());
            } catch (Exception unexpected) {
              throw new AssertionError(unexpected);
            }
          });

      awaitTimeoutNow(node);
    }
  }

  /** It may have something to tidy up. */
  @Test
  void callThatOnlyAsksForItIsWaitedFor() {
    try (RunningNode node = RunningNode.leader()) {
      CompletableFuture<Void> call = node.loop.leaderCalls().begin("a @LeaderOnly call");
      resign(node);
      node.notice();
      node.notice();
      assertThat(node.transport.sent())
          .noneMatch(sent -> sent.request() instanceof TimeoutNowRequest);
      assertThat(node.loop.monitor().isDraining()).isTrue();

      call.complete(null);
      awaitTimeoutNow(node);
      node.notice();
      assertThat(node.loop.monitor().isDraining()).isFalse();
    }
  }

  private static CompletableFuture<HandOverResult> resign(RunningNode node) {
    return node.loop.control().resign().toCompletableFuture();
  }

  private static void awaitTimeoutNow(RunningNode node) {
    while (!(Awaiting.next(node.transport.sent()).request() instanceof TimeoutNowRequest)) {
      // Heartbeats that were sent before.
    }
  }
}

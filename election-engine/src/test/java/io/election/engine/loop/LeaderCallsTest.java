package io.election.engine.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.LeadershipLost;
import io.election.api.LossReason;
import io.election.api.transport.TimeoutNowRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A hand-over waits for the calls that act as the leader (rule H1). */
class LeaderCallsTest {

  @Test
  void targetIsToldWhenTheCallHasEnded() {
    try (RunningNode node = RunningNode.leader()) {
      CompletableFuture<Void> call = node.loop.leaderCalls().begin();
      node.transport.neverAnswers(2);

      node.loop.control().transfer(2);
      assertThat(node.awaitEvent(LeadershipLost.class).reason()).isEqualTo(LossReason.TRANSFERRED);
      assertThat(node.election().isLeader()).isFalse();
      node.notice();
      node.notice();
      assertThat(node.transport.sent())
          .noneMatch(sent -> sent.request() instanceof TimeoutNowRequest);

      call.complete(null);
      while (!(RunningNode.next(node.transport.sent()).request() instanceof TimeoutNowRequest)) {
        // Heartbeats that were sent before.
      }
    }
  }

  @Test
  void callThatHasEndedIsNotWaitedFor() {
    LeaderCalls calls = new LeaderCalls();

    calls.begin().complete(null);
    CompletableFuture<Void> failed = calls.begin();
    failed.completeExceptionally(new IllegalStateException());

    assertThat(calls.ended()).isCompleted();
  }

  @Test
  void callThatBeginsLaterIsNotWaitedFor() {
    LeaderCalls calls = new LeaderCalls();
    CompletableFuture<Void> ended = calls.ended();

    calls.begin();

    assertThat(ended).isCompleted();
    assertThat(calls.ended()).isNotCompleted();
  }

  /** The lease may be lost and won again while a call runs. */
  @Test
  void callIsWaitedForUntilItIsAbandoned() {
    LeaderCalls calls = new LeaderCalls();
    calls.begin();

    assertThat(calls.ended()).isNotCompleted();
    assertThat(calls.ended()).isNotCompleted();
    calls.abandonment().run();
    assertThat(calls.ended()).isCompleted();
  }

  /** The node may lose its lease during a drain, and lead again before that drain's timeout. */
  @Test
  void drainAbandonsNoCallThatBeganAfterIt() {
    LeaderCalls calls = new LeaderCalls();
    calls.begin("old");
    Runnable timeout = calls.abandonment();
    calls.begin("new");

    timeout.run();

    assertThat(calls.running()).containsExactly("new");
  }

  @Test
  void callThatGoesOnAfterItsWaitForAHandOverIsWaitedFor() throws Exception {
    LeaderCalls calls = new LeaderCalls();
    CompletableFuture<Void> call = calls.begin();
    CompletableFuture<Void> meanwhile = calls.ended();

    calls.proceed(call, LeaderCallsTest::waitForHandOverInVain);

    assertThat(meanwhile).isCompleted();
    assertThat(calls.ended()).isNotCompleted();
  }

  /** The node's hand-over does not wait for it, so it cannot wait for itself. */
  @Test
  void callOfANamedElectionIsWaitedForWhileItWaitsForTheNode() throws Exception {
    LeaderCalls calls = new LeaderCalls(false);
    CompletableFuture<Void> call = calls.begin();
    CompletableFuture<Void> meanwhile = calls.ended();

    calls.proceed(call, LeaderCallsTest::waitForHandOverInVain);

    assertThat(meanwhile).isNotCompleted();
  }

  private static Throwable waitForHandOverInVain() {
    return catchThrowable(() -> new HeldUp<String>().get(1, TimeUnit.NANOSECONDS));
  }
}

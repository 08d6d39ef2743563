package io.election.member.internal.loop;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderTask;
import io.election.api.LeadershipLost;
import io.election.api.LossReason;
import io.election.api.transport.TimeoutNowRequest;
import io.election.engine.Timings;
import io.election.fixtures.Awaiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A running node interrupts its leader tasks in time, and a hand-over waits for leader calls. */
class RunningTasksTest {

  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch interrupted = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);
  private final LeaderTask task =
      leadership -> {
        started.countDown();
        try {
          released.await();
        } catch (InterruptedException expected) {
          interrupted.countDown();
          await(released);
        }
      };

  @Test
  void runningNodeInterruptsInTimeWhateverListenersDo() {
    try (RunningNode running = RunningNode.follower()) {
      running.election().subscribe(event -> await(released));
      running.election().runAsLeader(task);
      running.becomeLeaderUnheard();
      await(started);
      running.transport.neverAnswers(2);
      running.transport.neverAnswers(3);

      Duration lease = Duration.ofNanos(Timings.DEFAULT.leaseNanos());
      running.advance(lease.minus(lease.dividedBy(4)));

      await(interrupted);
      assertThat(running.election().isLeader()).isTrue();
      released.countDown();
    }
  }

  @Test
  void nodeThatStopsInterruptsItsTasks() {
    try (RunningNode running = RunningNode.leader()) {
      running.election().runAsLeader(task);
      await(started);
      CompletableFuture<Void> closed = CompletableFuture.runAsync(running::close);

      await(interrupted);
      assertThat(running.election().isLeader()).isFalse();
      released.countDown();
      await(closed);
    }
  }

  @Test
  void targetIsToldWhenALeaderCallHasEnded() {
    try (RunningNode node = RunningNode.leader()) {
      CompletableFuture<Void> call = node.loop.leaderCalls().begin("a @LeaderOnly call");
      node.transport.neverAnswers(2);

      node.loop.control().transfer(2);
      assertThat(node.awaitEvent(LeadershipLost.class).reason()).isEqualTo(LossReason.TRANSFERRED);
      assertThat(node.election().isLeader()).isFalse();
      node.notice();
      node.notice();
      assertThat(node.transport.sent())
          .noneMatch(sent -> sent.request() instanceof TimeoutNowRequest);

      call.complete(null);
      while (!(Awaiting.next(node.transport.sent()).request() instanceof TimeoutNowRequest)) {
        // Heartbeats that were sent before.
      }
    }
  }
}

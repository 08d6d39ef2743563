package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.election.api.Election;
import io.election.api.LeadershipAcquired;
import io.election.contracts.lease.RandomCalls;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client with its own threads, against the real rules of a cluster. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ElectionClientTest {

  private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  private final ClusterInMemory cluster = new ClusterInMemory();
  private final Semaphore mayEnd = new Semaphore(0);

  @AfterEach
  void stop() {
    mayEnd.release();
    cluster.close();
  }

  /** No lease runs out within a test, so a name is free only if it was released. */
  private ElectionClient open(Duration drainTimeout) {
    return cluster.client().ttl(Duration.ofMinutes(1)).drainTimeout(drainTimeout).open();
  }

  private static Election lead(ElectionClient client, String name) throws InterruptedException {
    Election election = client.election(name);
    assertThat(election.awaitLeadership(FOR_EVER)).isPresent();
    return election;
  }

  private void awaitFree(String name) throws InterruptedException {
    while (cluster.isHeld(name)) {
      Thread.sleep(5);
    }
  }

  @Test
  void callsInRandomOrderKeepEveryPromise() throws Exception {
    RandomCalls.Engine engine =
        new RandomCalls.Engine() {
          @Override
          public RandomCalls.Client open(String name) {
            ElectionClient client = cluster.client().name(name).open();
            return new RandomCalls.Client(client, client::close);
          }

          @Override
          public boolean isHeld(String name) {
            return cluster.isHeld(name);
          }
        };
    new RandomCalls(engine, Long.getLong("calls.seed", 1)).run();
  }

  @Test
  void closeKeepsOnlyTheNameWhoseCallStillRunsAndASecondCloseJoins() throws Exception {
    ElectionClient client = open(FOR_EVER);
    Election billing = lead(client, "billing");
    lead(client, "idle");
    CompletableFuture<Void> call =
        ((LeaderCalls.Awaited) billing).leaderCalls().begin("a @LeaderOnly call");
    Thread first = new Thread(client::close);
    Thread second = new Thread(client::close);

    first.start();
    awaitFree("idle");
    second.start();
    // Longer than the client waits for anything else while it closes.
    second.join(1_500);

    assertThat(billing.isLeader()).isFalse();
    assertThat(cluster.isHeld("billing")).isTrue();
    assertThat(first.isAlive() && second.isAlive()).isTrue();
    call.complete(null);
    first.join();
    second.join();
    awaitFree("billing");
  }

  @Test
  void closeReleasesAfterTheShownLeaseThoughACallNeverEnds() throws Exception {
    ElectionClient client = cluster.client().drainTimeout(Duration.ofMillis(50)).open();
    CompletableFuture<Void> call =
        ((LeaderCalls.Awaited) lead(client, "billing")).leaderCalls().begin("a @LeaderOnly call");
    long shownUntilNanos =
        System.nanoTime()
            + client.election("billing").leadership().orElseThrow().remaining().toNanos();

    client.close();

    assertThat(System.nanoTime()).as("rule R3").isGreaterThanOrEqualTo(shownUntilNanos);
    awaitFree("billing");
    assertThat(call).isNotDone();
  }

  @Test
  void closeFromATaskReleasesWhenTheTaskHasReturned() throws Exception {
    ElectionClient client = open(FOR_EVER);
    CountDownLatch returned = new CountDownLatch(1);
    lead(client, "idle");

    client.election("billing").runAsLeader(leadership -> closeAndStay(client, returned));

    assertReleasedAfterTheCaller(returned);
  }

  @Test
  void closeFromAListenerReleasesWhenTheListenerHasReturned() throws Exception {
    ElectionClient client = open(FOR_EVER);
    CountDownLatch returned = new CountDownLatch(1);

    client
        .election("billing")
        .subscribe(
            event -> {
              if (event instanceof LeadershipAcquired) {
                closeAndStay(client, returned);
              }
            });

    assertReleasedAfterTheCaller(returned);
  }

  private void closeAndStay(ElectionClient client, CountDownLatch returned) {
    client.close();
    returned.countDown();
    mayEnd.acquireUninterruptibly();
  }

  private void assertReleasedAfterTheCaller(CountDownLatch returned) throws InterruptedException {
    returned.await();
    // Time for a release that comes too early.
    Thread.sleep(100);
    assertThat(cluster.isHeld("billing")).isTrue();
    mayEnd.release();
    awaitFree("billing");
  }

  @Test
  void leadershipIsOverWhenLeaveReturns() throws Exception {
    try (ElectionClient client = open(FOR_EVER)) {
      Election billing = lead(client, "billing");

      client.leave("billing");

      assertThat(billing.isLeader()).isFalse();
    }
  }

  @Test
  void negativeDrainTimeoutIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cluster.client().drainTimeout(Duration.ofSeconds(-1)))
        .withMessageContaining("drain timeout");
  }
}

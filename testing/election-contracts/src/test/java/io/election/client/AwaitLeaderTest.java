package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.Partitions;
import io.election.fixtures.Awaiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ends of a client's wait for a leader. {@code FollowerContract} tries it on each engine. */
@Timeout(60)
class AwaitLeaderTest {

  private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  private final ClusterInMemory cluster = new ClusterInMemory();
  private final ElectionClient ada = cluster.client().name("ada").open();
  private final ElectionClient bob = cluster.client().name("bob").open();

  @AfterEach
  void close() {
    ada.close();
    bob.close();
    cluster.close();
  }

  private static Future<Optional<Leader>> waiting(Election election) {
    FutureTask<Optional<Leader>> wait = new FutureTask<>(() -> election.awaitLeader(FOR_EVER));
    Thread thread = new Thread(wait);
    thread.setDaemon(true);
    thread.start();
    Awaiting.await("the wait", () -> thread.getState() == Thread.State.TIMED_WAITING);
    return wait;
  }

  @Test
  void leaderAndFollowerNameTheSameReplica() throws InterruptedException {
    assertThat(ada.election("billing").awaitLeader(FOR_EVER).map(Leader::id)).hasValue("ada");
    assertThat(bob.election("billing").awaitLeader(FOR_EVER).map(Leader::id)).hasValue("ada");
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, 0, 50})
  void watcherOfAFreeNameTimesOutAndDoesNotCampaign(long millis) throws InterruptedException {
    assertThat(bob.watch("billing").awaitLeader(Duration.ofMillis(millis))).isEmpty();
    assertThat(cluster.isHeld("billing")).isFalse();
  }

  @Test
  void stopEndsPresentAndLaterWaits() throws Exception {
    Election entered = bob.election("orders");
    Future<Optional<Leader>> wait = waiting(bob.watch("billing"));

    bob.close();

    assertThat(wait.get()).isEmpty();
    assertThat(entered.awaitLeader(FOR_EVER)).isEmpty();
    assertThat(bob.watch("later").awaitLeader(FOR_EVER)).isEmpty();
  }

  @Test
  void waitOfAListenerDoesNotHoldUpTheDrain() throws Exception {
    ElectionClient cy = cluster.client().name("cy").drainTimeout(Duration.ofHours(1)).open();
    Election led = cy.election("orders");
    assertThat(led.awaitLeadership(FOR_EVER)).isPresent();
    Election watched = cy.watch("billing");
    FutureTask<Optional<Leader>> wait = new FutureTask<>(() -> watched.awaitLeader(FOR_EVER));
    led.subscribe(event -> wait.run());

    cy.close();

    assertThat(wait.get()).isEmpty();
  }

  @Test
  void leavingEndsTheWait() throws Exception {
    Future<Optional<Leader>> wait = waiting(bob.watch("billing"));

    bob.leave("billing");

    assertThat(wait.get()).isEmpty();
  }

  @Test
  void watchOutlastsItsOwnPartition() throws Exception {
    Election watched = bob.watch("orders/0");
    try (Partitions own = bob.partitions("orders", 1)) {
      assertThat(watched.awaitLeader(FOR_EVER).map(Leader::id)).hasValue("bob");
    }
    Future<Optional<Leader>> wait = waiting(watched);

    ada.election("orders/0");

    assertThat(wait.get().map(Leader::id)).hasValue("ada");
  }

  @Test
  void interruptEndsTheWait() {
    Election watched = bob.watch("billing");
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> watched.awaitLeader(FOR_EVER))
        .isInstanceOf(InterruptedException.class);
  }
}

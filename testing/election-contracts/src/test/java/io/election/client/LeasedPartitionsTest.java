package io.election.client;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.Ownership;
import io.election.api.PartitionStatus;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Groups of partitions in clients with their own threads, against the real rules of a cluster. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LeasedPartitionsTest {

  private final ClusterInMemory cluster = new ClusterInMemory();
  private final List<ElectionClient> clients = new ArrayList<>();
  private final BlockingQueue<String> troubles = new LinkedBlockingQueue<>();

  @AfterEach
  void stop() {
    clients.forEach(ElectionClient::close);
    cluster.close();
  }

  /** No lease runs out within a test. */
  private ElectionClient open(String name) {
    ElectionClient client =
        cluster.client().name(name).ttl(Duration.ofMinutes(1)).onTrouble(troubles::add).open();
    clients.add(client);
    return client;
  }

  @Test
  void closeKeepsThePartitionForTheCheckpointAndGivesUpTheSlotFirst() throws Exception {
    Partitions orders = open("ada").partitions("orders", 1);
    BlockingQueue<Ownership> runs = new LinkedBlockingQueue<>();
    Semaphore mayEnd = new Semaphore(0);
    orders.run(
        (partition, ownership) -> {
          runs.add(ownership);
          mayEnd.acquireUninterruptibly();
        });
    Ownership ownership = runs.take();
    assertThat(orders.owner(0)).map(Leader::term).contains(ownership.term());

    CompletableFuture<Void> closed = CompletableFuture.runAsync(orders::close);

    await(() -> !cluster.isHeld("orders/workers/1/0") && orders.mine().isEmpty());
    assertThat(ownership.remaining()).isZero();
    assertThat(ownership.isLost()).isFalse();
    assertThat(cluster.isHeld("orders/0")).isTrue();
    assertThat(closed).isNotDone();
    mayEnd.release();
    closed.get();
    assertThat(ownership.isLost()).isTrue();
    await(() -> !cluster.isHeld("orders/0"));
  }

  @Test
  void taskFindsAPartitionLostThatWasTakenAway() throws Exception {
    Partitions orders = open("ada").partitions("orders", 1);
    Semaphore started = new Semaphore(0);
    BlockingQueue<Boolean> lost = new LinkedBlockingQueue<>();
    Registration task =
        orders.run(
            (partition, ownership) -> {
              started.release();
              try {
                new CountDownLatch(1).await();
              } finally {
                lost.add(ownership.isLost());
              }
            });
    started.acquire();

    assertThat(cluster.ask(new NamedRequest.Revoke("orders/0")).get()).isNotNull();

    assertThat(lost.take()).isTrue();
    started.acquire();
    assertThat(orders.status().moved()).isEqualTo(2);
    task.close();
    assertThat(lost.take()).isFalse();
    assertThat(orders.mine()).containsExactly(0);
  }

  @Test
  void taskMayCloseItsOwnGroup() {
    ElectionClient client = open("ada");
    Partitions orders = client.partitions("orders", 2);
    await(() -> orders.mine().size() == 2);

    orders.run((partition, ownership) -> orders.close());

    await(() -> !cluster.isHeld("orders/0") && !cluster.isHeld("orders/1"));
    Partitions again = client.partitions("orders", 3);
    await(() -> again.mine().size() == 3);
  }

  @Test
  void workerWithAnotherCountSaysWhyAndWaitsForTheOthersToStop() throws Exception {
    Partitions old = open("ada").partitions("orders", 2);
    await(() -> old.mine().size() == 2);

    Partitions grown = open("bob").partitions("orders", 4);

    assertThat(troubles.take())
        .isEqualTo(
            "partitions of orders: this worker expects 4 partitions, but ada expects 2; this worker"
                + " takes none until all workers with that count have stopped"
                + " (to add partitions in a rolling update, put them into a second group)");
    assertThat(grown.status().trouble()).isPresent();
    assertThat(grown.mine()).isEmpty();
    assertThat(old.status()).isEqualTo(new PartitionStatus(1, 2, 0, 2, Optional.empty()));
    old.close();
    await(() -> grown.status().equals(new PartitionStatus(1, 4, 0, 4, Optional.empty())));
  }

  @Test
  void largestGroupNeedsMoreThanOnePage() {
    Partitions all = open("ada").partitions("orders", Partitions.MAX_COUNT);
    await(() -> all.mine().size() == Partitions.MAX_COUNT);

    Partitions observer = open("bob").partitions("orders", Partitions.MAX_COUNT);

    await(() -> observer.status().workers() == 2);
    assertThat(observer.owner(999)).map(Leader::id).contains("ada");
  }

  @Test
  void manyGroupsShareTwoLists() {
    AtomicInteger open = new AtomicInteger();
    CompletableFuture<Void> answers = new CompletableFuture<>();
    ElectionClient client =
        ElectionClient.beside(
                request -> {
                  CompletableFuture<NamedResponse> answer = cluster.ask(request);
                  if (request instanceof NamedRequest.Browse && !answers.isDone()) {
                    open.incrementAndGet();
                    return answers.thenCompose(_ -> answer);
                  }
                  return answer;
                },
                Optional::empty)
            .ttl(Duration.ofMinutes(1))
            .open();
    clients.add(client);
    List<Partitions> groups = new ArrayList<>();
    for (int group = 0; group < 20; group++) {
      groups.add(client.partitions("group-" + group, 1));
    }

    Election other = client.election("billing");
    await(() -> other.isLeader() && open.get() >= 2);

    assertThat(open).hasValue(2);
    answers.complete(null);
    await(() -> groups.stream().allMatch(group -> group.mine().size() == 1));
  }

  @Test
  void badInputIsRefusedInOneLine() {
    ElectionClient client = open("ada");
    List<Partitions> observed = new ArrayList<>();
    Partitions orders = client.partitions("orders", 4);
    client.observePartitions(observed::add);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.partitions("prices", 0))
        .withMessage("the group prices must have 1 to 1024 partitions, not 0");
    assertThatIllegalArgumentException().isThrownBy(() -> client.partitions("prices", 1025));
    assertThatIllegalArgumentException().isThrownBy(() -> client.partitions("", 4));
    assertThatIllegalArgumentException().isThrownBy(() -> client.partitions("a\n", 4));
    assertThatIllegalArgumentException().isThrownBy(() -> client.partitions("a".repeat(231), 4));
    assertThatIllegalArgumentException().isThrownBy(() -> client.partitions("a/workers/4", 4));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.partitions("orders", 8))
        .withMessageContaining("as 4 partitions, not 8");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> orders.owner(4))
        .withMessage("the group orders has the partitions 0 to 3, not 4");
    assertThat(client.partitions("orders", 4)).isSameAs(orders);
    Partitions prices = client.partitions("prices", 1);
    assertThat(observed).containsExactly(orders, prices);
    client.close();
    assertThatIllegalStateException().isThrownBy(() -> client.partitions("orders", 4));
  }

  @Test
  void partitionThatReturnsWaitsForItsStuckRun() throws Exception {
    ElectionClient client = cluster.client().drainTimeout(Duration.ZERO).open();
    clients.add(client);
    Partitions orders = client.partitions("orders", 1);
    AtomicInteger runs = new AtomicInteger();
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    orders.run(
        (partition, ownership) -> {
          runs.incrementAndGet();
          mayEnd.join();
        });
    await(() -> runs.get() == 1);

    client.leave("orders/0");

    await(() -> runs.get() > 1 || orders.failing().contains(0));
    assertThat(runs).hasValue(1);
    mayEnd.complete(null);
    await(() -> runs.get() > 1);
  }

  @Test
  void loneWorkerReportsAFailingPartitionAndKeepsIt() throws Exception {
    Partitions orders = open("ada").partitions("orders", 2);

    orders.run((partition, ownership) -> Objects.checkIndex(partition, 1));

    assertThat(troubles.take())
        .isEqualTo("partitions of orders: the task keeps failing on partition 1");
    assertThat(orders.failing()).containsExactly(1);
    assertThat(orders.status().trouble()).isPresent();
    assertThat(orders.mine()).containsExactly(0, 1);
  }

  @Test
  void secondGroupAddsPartitionsBesideAnOlderWorker() {
    Partitions old = open("ada").partitions("orders", 1);
    await(() -> old.mine().size() == 1);

    ElectionClient bob = open("bob");
    Partitions kept = bob.partitions("orders", 1);
    Partitions added = bob.partitions("orders-2", 1);

    await(() -> kept.status().workers() == 2 && added.mine().size() == 1);
    assertThat(cluster.isHeld("orders-2/workers/1/1")).as("rule Q12").isTrue();
  }
}

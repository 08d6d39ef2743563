package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.Ownership;
import io.election.api.Partitions;
import io.election.client.LeasedElections;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Two real clients share a group: one joins, and the other leaves. */
final class SharedPartitions {

  private static final int COUNT = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Map<Integer, Ownership> running = new ConcurrentHashMap<>();
  private final List<Integer> ownedTwice = new CopyOnWriteArrayList<>();

  private SharedPartitions() {}

  static void run(Function<String, LeasedElections> clients) {
    try (LeasedElections ada = clients.apply("ada");
        LeasedElections bob = clients.apply("bob")) {
      new SharedPartitions().share(ada, bob);
    }
  }

  private void share(LeasedElections ada, LeasedElections bob) {
    Partitions first = ada.partitions("orders", COUNT);
    first.run(this::work);
    await("the only worker owns all", () -> first.mine().size() == COUNT);

    Partitions second = bob.partitions("orders", COUNT);
    second.run(this::work);
    await(
        "each worker owns half, and knows the other owner",
        () ->
            second.mine().size() == COUNT / 2
                && first.mine().size() == COUNT / 2
                && second.mine().stream()
                    .allMatch(each -> first.owner(each).map(Leader::id).orElse("").equals("bob")));

    first.close();
    await(
        "the last worker runs all", () -> second.mine().size() == COUNT && running.size() == COUNT);
    assertThat(ownedTwice).as("partitions with two owners").isEmpty();
  }

  private void work(int partition, Ownership ownership) throws InterruptedException {
    Ownership former = running.put(partition, ownership);
    if (former != null && !former.isLost() && !ownership.isLost()) {
      ownedTwice.add(partition);
    }
    try {
      new CountDownLatch(1).await();
    } finally {
      running.remove(partition, ownership);
    }
  }

  private static void await(String expectation, BooleanSupplier condition) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() < deadline).as(expectation).isTrue();
      LockSupport.parkNanos(10_000_000);
    }
  }
}

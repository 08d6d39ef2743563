package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.Ownership;
import io.election.api.Partitions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Partitions on real elections: a bean joins a group in its constructor, its tasks run, and a stop
 * waits for their checkpoints while it still owns the partitions (rule Q6). This class is the bean.
 * A test starts an application with it, {@link #DRAIN_TIMEOUT} and {@link #TTL}, calls {@link
 * #begin}, stops it, and calls {@link #check}.
 */
@Singleton
public class PartitionsContract {

  /** The value of {@code election.drain-timeout}. */
  public static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(1);

  /** The value of {@code election.client.ttl}. A stall of the test must not end the leases. */
  public static final Duration TTL = Duration.ofMinutes(1);

  private static final int COUNT = 3;

  /** A system property, since the application may have a class loader of its own. */
  private static final String CHECKPOINTS = "partitions-contract.checkpoints";

  private final Partitions orders;
  private final CountDownLatch running = new CountDownLatch(COUNT);
  private final AtomicInteger checkpoints = new AtomicInteger();

  /** Joins the group, in some frameworks before the application has started. */
  @Inject
  public PartitionsContract(Elections elections) {
    orders = elections.partitions("orders", COUNT);
    orders.run((partition, ownership) -> read(ownership));
  }

  private void read(Ownership ownership) {
    running.countDown();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException stop) {
      // A stop that did not wait would have released the partition after this time.
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
      if (ownership.isLost()) {
        System.setProperty(CHECKPOINTS, "a task was too late: " + ownership);
      } else if (checkpoints.incrementAndGet() == COUNT) {
        System.setProperty(CHECKPOINTS, "all written");
      }
    }
  }

  /** Waits until this application runs all partitions. */
  public void begin() {
    await(() -> running.getCount() == 0);
    assertThat(orders.mine()).containsExactly(0, 1, 2);
    assertThat(orders.owner(0)).isPresent();
  }

  /** Checks that each task wrote its checkpoint before the stop returned. */
  public static void check() {
    assertThat(System.clearProperty(CHECKPOINTS)).isEqualTo("all written");
  }
}

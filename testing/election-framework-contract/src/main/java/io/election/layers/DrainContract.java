package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.thread.DaemonThreads;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Rule R3 on a real election: a stop ends the leadership at once, waits for a running call, and
 * interrupts it when the drain is over. This class is the bean. A test starts an application with
 * it and with {@link #DRAIN_TIMEOUT}, calls {@link #begin}, stops it, and calls {@link #check}.
 */
@Singleton
public class DrainContract {

  /** The value of {@code election.drain-timeout}. */
  public static final Duration DRAIN_TIMEOUT = Duration.ofMillis(500);

  private static final Duration HANG_GUARD = Duration.ofSeconds(90);

  /** A system property, since the application may have a class loader of its own. */
  private static final String OUTCOME = "drain-contract.outcome";

  /** Runs until it is interrupted. */
  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void work(Election election, CountDownLatch started) {
    long ledAt = System.nanoTime();
    started.countDown();
    for (long now = ledAt; election.isLeader(); now = System.nanoTime()) {
      ledAt = now;
      LockSupport.parkNanos(1_000_000);
    }
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException expected) {
      // A busy machine can only make it later.
      boolean isLate = System.nanoTime() - ledAt >= DRAIN_TIMEOUT.toNanos();
      System.setProperty(OUTCOME, isLate ? "after the drain" : "during the drain");
    }
  }

  /** Waits for leadership, and begins a call on a thread that no framework interrupts itself. */
  public static void begin(DrainContract bean, Election election) throws InterruptedException {
    assertThat(election.awaitLeadership(HANG_GUARD)).isPresent();
    CountDownLatch started = new CountDownLatch(1);
    DaemonThreads.named("caller", () -> bean.work(election, started)).start();
    assertThat(started.await(HANG_GUARD.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  /** Checks when the call was interrupted. */
  public static void check() {
    long deadline = System.nanoTime() + HANG_GUARD.toNanos();
    await(() -> System.getProperty(OUTCOME) != null || System.nanoTime() - deadline > 0);
    assertThat(System.clearProperty(OUTCOME)).isEqualTo("after the drain");
  }
}

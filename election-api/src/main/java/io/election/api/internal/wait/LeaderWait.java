package io.election.api.internal.wait;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Implements {@code Election.awaitLeader}. It polls the election's memory, so that a slow listener
 * cannot delay it, and a listener can call it.
 */
public final class LeaderWait {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private LeaderWait() {}

  /** Returns the first leader that the election knows before the timeout and its stop. */
  public static <L> Optional<L> await(
      Supplier<Optional<L>> known, Duration timeout, BooleanSupplier hasStopped)
      throws InterruptedException {
    long timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    long beganNanos = System.nanoTime();
    while (true) {
      Optional<L> leader = known.get();
      long leftNanos = timeoutNanos - (System.nanoTime() - beganNanos);
      if (leader.isPresent() || leftNanos <= 0 || hasStopped.getAsBoolean()) {
        return leader;
      }
      TimeUnit.NANOSECONDS.sleep(Math.min(POLL_NANOS, leftNanos));
    }
  }

  /** Runs a container's check for {@code awaitLeadership}, and names the remedy for this wait. */
  public static void requireMayWait(Runnable check) {
    try {
      check.run();
    } catch (IllegalStateException refused) {
      throw new IllegalStateException(
          "awaitLeader must not block a thread that starts the application or runs an event loop;"
              + " use leader() or subscribe(), or wait on another thread",
          refused);
    }
  }
}

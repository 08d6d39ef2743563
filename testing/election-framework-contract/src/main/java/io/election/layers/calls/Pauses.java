package io.election.layers.calls;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Counts the pauses of this process, such as those of the garbage collector on a busy machine, that
 * may have let a lease expire. Safe for use by any thread.
 */
final class Pauses implements AutoCloseable {
  private static final Duration SHORTEST = CombinationContract.TTL.dividedBy(3);
  private static final long LOOK_MILLIS = 50;

  private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
  private long lookedAt = System.nanoTime();
  private int count;

  @SuppressWarnings("FutureReturnValueIgnored") // Closing ends the task.
  Pauses() {
    watch.scheduleWithFixedDelay(this::count, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the number of pauses so far. */
  synchronized int count() {
    long now = System.nanoTime();
    if (now - lookedAt >= SHORTEST.toNanos()) {
      count++;
    }
    lookedAt = now;
    return count;
  }

  @Override
  public void close() {
    watch.shutdownNow();
  }
}

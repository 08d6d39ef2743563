package io.election.tasks;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/** Waits for what a test expects, and limits how long a failure takes. */
final class Awaiting {

  private static final long FAILURE_AFTER_SECONDS = 20;

  private Awaiting() {}

  static <T> T next(BlockingQueue<T> queue) {
    try {
      T next = queue.poll(FAILURE_AFTER_SECONDS, SECONDS);
      assertThat(next).as("awaited").isNotNull();
      return next;
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }

  static <T> T await(CompletableFuture<T> future) {
    return future.orTimeout(FAILURE_AFTER_SECONDS, SECONDS).join();
  }

  static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(FAILURE_AFTER_SECONDS, SECONDS)).as("awaited").isTrue();
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }
}

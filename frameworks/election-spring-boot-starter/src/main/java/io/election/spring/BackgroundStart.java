package io.election.spring;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Opens the client on another thread when the application has started. On few processors, it would
 * otherwise slow the last steps of that start.
 */
final class BackgroundStart {

  /** A listener may block the start, and a context without Boot never reports it. */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  private final Duration longestWait;
  private final CountDownLatch due = new CountDownLatch(1);

  BackgroundStart(Duration longestWait) {
    this.longestWait = longestWait;
  }

  /** Runs the work after {@link #stopWaiting}, or after the longest wait. */
  void schedule(Runnable opening) {
    DaemonThreads.named("election-start", () -> run(opening)).start();
  }

  void stopWaiting() {
    due.countDown();
  }

  private void run(Runnable opening) {
    awaitDue();
    try {
      opening.run();
    } catch (RuntimeException | LinkageError failure) {
      QueuedLogger.create()
          .log(Level.ERROR, "the election did not start completely: " + failure, failure);
    }
  }

  private void awaitDue() {
    try {
      due.await(longestWait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

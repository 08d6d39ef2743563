package io.election.cdi;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs jobs on a bounded number of threads, since Payara's own scheduler has only one. A thread
 * ends when no task waits, so none outlives its deployment. Safe for use by any thread.
 */
final class ServerThreads {

  /** This leaves connections in a pool of the usual size, and is no less than WildFly's default. */
  static final int MOST = Math.max(16, 2 * Runtime.getRuntime().availableProcessors());

  private final ThreadFactory factory;
  private final IntSupplier most;

  // Guarded by this.
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int threads;

  ServerThreads(ThreadFactory factory, IntSupplier most) {
    this.factory = factory;
    this.most = most;
  }

  synchronized Future<?> submit(Runnable work) {
    FutureTask<?> task = new FutureTask<>(work, null);
    if (threads < most.getAsInt()) {
      factory.newThread(this::serve).start();
      threads++;
    }
    waiting.add(task);
    return task;
  }

  private void serve() {
    for (Runnable task = next(); task != null; task = next()) {
      task.run();
      // The interrupt of an abandoned run must not reach the next job.
      Thread.interrupted();
    }
  }

  private synchronized @Nullable Runnable next() {
    if (waiting.isEmpty()) {
      threads--;
    }
    return waiting.poll();
  }
}

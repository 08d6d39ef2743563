package io.election.tasks.internal.work;

import io.election.api.thread.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** One thread that does what it is given, in order. It never keeps the process alive. */
public final class Worker implements AutoCloseable {

  private final ExecutorService thread;

  public Worker(String name) {
    this(DaemonThreads.factory(name));
  }

  Worker(ThreadFactory factory) {
    // S7: this queue has no lock that a virtual thread could wait for.
    this.thread =
        new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedTransferQueue<>(), factory);
  }

  /**
   * @throws java.util.concurrent.RejectedExecutionException if it is closed
   */
  public void execute(Runnable task) {
    thread.execute(task);
  }

  /** Waits for what it was given, at most a second; what takes longer is left behind. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      thread.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

package io.election.tasks.internal;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import io.election.api.thread.internal.BargingMonitor;
import io.election.api.thread.internal.ContextLoader;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The real clocks and threads for one loop. No thread is left while that loop has no job. */
public final class JobThreads implements JobPlatform {

  private static final System.Logger LOG = QueuedLogger.create();

  private final LongSupplier clock;
  private final ContextLoader application = ContextLoader.ofThisThread();

  /** The driver bounds the calls. A thread may still be ending its call when the next one comes. */
  private final ThreadPoolExecutor callers =
      new ThreadPoolExecutor(
          0,
          4 * JobDriver.MOST_CALLS,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> newThread("election-job-store", task));

  /** Takes the monotonic clock. */
  public JobThreads(LongSupplier clock) {
    this.clock = clock;
  }

  @Override
  public long nanos() {
    return clock.getAsLong();
  }

  @Override
  public Instant wall() {
    return Instant.now();
  }

  @Override
  public void log(Level level, String text, @Nullable Throwable cause) {
    LOG.log(level, text, cause);
  }

  @Override
  public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
    FutureTask<T> task =
        new FutureTask<>(work) {
          @Override
          protected void done() {
            whenDone.run();
          }
        };
    // With a full heap, even storing the failure can fail. Each call tolerates a repetition.
    callers.execute(Survival.ofStep(null, task));
    return task;
  }

  @Override
  public Runnable loop(String name, LongSupplier step) {
    return new Loop(name, step)::wake;
  }

  /** The thread serves all jobs, and executors take their context class loader from it. */
  private Thread newThread(String name, Runnable task) {
    Thread thread = DaemonThreads.withoutInheritedValues(name, task);
    application.replaceSystemLoaderOf(thread);
    return thread;
  }

  private final class Loop {
    private final String name;
    private final LongSupplier step;

    private final BargingMonitor monitor = new BargingMonitor();

    // Written under the monitor.
    private volatile boolean isWoken;
    private @Nullable Thread thread;

    Loop(String name, LongSupplier step) {
      this.name = name;
      this.step = step;
    }

    void wake() {
      try (var _ = monitor.enter()) {
        boolean wasWoken = isWoken;
        isWoken = true;
        if (thread == null) {
          callers.setKeepAliveTime(10, TimeUnit.SECONDS);
          Thread fresh = newThread(name, Survival.ofLoop(LOG, this::run));
          fresh.start();
          thread = fresh;
        } else if (!wasWoken) {
          LockSupport.unpark(thread);
        }
      }
    }

    private void run() {
      long nanos;
      do {
        nanos = step.getAsLong();
      } while (pause(nanos));
    }

    /** Returns false if the thread ends. */
    private boolean pause(long nanos) {
      long end = System.nanoTime() + nanos;
      while (nanos != UNTIL_WOKEN && !isWoken && end - System.nanoTime() > 0) {
        LockSupport.parkNanos(this, end - System.nanoTime());
        // Only the end of its jobs ends this thread.
        Thread.interrupted();
      }
      try (var _ = monitor.enter()) {
        if (nanos == UNTIL_WOKEN && !isWoken) {
          callers.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
          thread = null;
          return false;
        }
        isWoken = false;
        return true;
      }
    }
  }
}

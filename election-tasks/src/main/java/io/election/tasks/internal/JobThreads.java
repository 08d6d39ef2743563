package io.election.tasks.internal;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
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
  private static final long AFTER_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final LongSupplier clock;

  /** The driver bounds the calls. A thread may still be ending its call when the next one comes. */
  private final ThreadPoolExecutor callers =
      new ThreadPoolExecutor(
          0,
          4 * JobDriver.MOST_CALLS,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> DaemonThreads.withoutInheritedValues("election-job-store", task));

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
    callers.execute(task);
    return task;
  }

  @Override
  public Runnable loop(String name, LongSupplier step) {
    return new Loop(name, step)::wake;
  }

  private final class Loop {
    private final String name;
    private final LongSupplier step;

    // Guarded by this.
    private boolean isWoken;
    private boolean hasThread;

    Loop(String name, LongSupplier step) {
      this.name = name;
      this.step = step;
    }

    synchronized void wake() {
      isWoken = true;
      notifyAll();
      if (!hasThread) {
        callers.setKeepAliveTime(10, TimeUnit.SECONDS);
        DaemonThreads.withoutInheritedValues(name, this::run).start();
        hasThread = true;
      }
    }

    /** No failure may end the thread, since it renews all runs. The handler needs no memory. */
    private void run() {
      Throwable unreported = null;
      long quietUntilNanos = System.nanoTime();
      while (true) {
        try {
          if (unreported != null && System.nanoTime() - quietUntilNanos >= 0) {
            log(
                Level.ERROR,
                "scheduled jobs could not be checked, and are checked again",
                unreported);
            quietUntilNanos = System.nanoTime() + QUIET_NANOS;
            unreported = null;
          }
          if (!pause(step.getAsLong())) {
            return;
          }
        } catch (Throwable failure) {
          unreported = failure;
          LockSupport.parkNanos(AFTER_FAILURE_NANOS);
        }
      }
    }

    /** Returns false if the thread ends. */
    private synchronized boolean pause(long nanos) throws InterruptedException {
      if (nanos == UNTIL_WOKEN && !isWoken) {
        callers.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
        hasThread = false;
        return false;
      }
      long end = System.nanoTime() + nanos;
      while (!isWoken && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
      isWoken = false;
      return true;
    }
  }
}

package io.election.api.thread;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs work again after a failure, until it returns (rule S5). An ordinary catch block does not
 * keep a thread alive: with a full heap, its log line fails too. This class needs no memory between
 * two attempts. Create it before the work begins.
 */
public final class Survival implements Runnable {

  private static final long PAUSE_NANOS = 100_000_000;
  private static final long REPORT_INTERVAL_NANOS = 60_000_000_000L;

  private final Class<? extends Throwable> survived;
  private final @Nullable Logger log;
  private final Runnable work;

  static {
    // The first use of a class calls the class loader, which needs memory.
    LockSupport.getBlocker(Thread.currentThread());
  }

  private Survival(Class<? extends Throwable> survived, @Nullable Logger log, Runnable work) {
    this.survived = survived.asSubclass(Throwable.class);
    this.log = log;
    this.work = work;
  }

  /**
   * Wraps the loop of a thread, which starts again after any failure. It must return once its owner
   * is closed.
   */
  public static Runnable ofLoop(Logger log, Runnable loop) {
    return new Survival(Throwable.class, log, loop);
  }

  /**
   * Wraps a step that must not be lost, and that tolerates being repeated. Only an {@link
   * OutOfMemoryError} repeats it, because another failure may never end.
   *
   * @param log null to report nothing
   */
  public static Runnable ofStep(@Nullable Logger log, Runnable step) {
    return new Survival(OutOfMemoryError.class, log, step);
  }

  @Override
  public void run() {
    long reportFromNanos = Long.MIN_VALUE;
    while (true) {
      try {
        work.run();
        return;
      } catch (Throwable failure) {
        if (!survived.isInstance(failure)) {
          throw failure;
        }
        // An interrupted thread would not pause.
        Thread.interrupted();
        LockSupport.parkNanos(PAUSE_NANOS);
        reportFromNanos = report(failure, reportFromNanos);
      }
    }
  }

  /** Returns the earliest time of the next report. */
  private long report(Throwable failure, long fromNanos) {
    try {
      long now = System.nanoTime();
      if (log == null || now < fromNanos) {
        return fromNanos;
      }
      log.log(
          Level.ERROR,
          "the thread " + Thread.currentThread().getName() + " failed, and continues",
          failure);
      return now + REPORT_INTERVAL_NANOS;
    } catch (Throwable unreported) {
      return fromNanos;
    }
  }
}

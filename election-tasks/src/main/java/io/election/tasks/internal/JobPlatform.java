package io.election.tasks.internal;

import io.election.tasks.schedule.JobTime;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The clocks, the threads and the log of jobs. The simulator replaces only this. */
public interface JobPlatform {

  /** A step returns this to end its thread until the next wake-up. */
  long UNTIL_WOKEN = -1;

  /** Reads the monotonic clock, by which leases are counted. */
  long nanos();

  /** Reads the wall clock. */
  Instant wall();

  /** Reads both clocks. */
  default JobTime now() {
    return new JobTime(nanos(), wall());
  }

  /**
   * Repeats a step on one thread, also after it has thrown.
   *
   * @param step returns the nanoseconds until its next turn
   * @return makes the next turn come at once, and begins the first one
   */
  Runnable loop(String name, LongSupplier step);

  /** Makes a blocking call on another thread, and runs an action when its result is there. */
  <T> Future<T> call(Callable<T> work, Runnable whenDone);

  /** Writes a line without blocking. */
  void log(Level level, String text, @Nullable Throwable cause);
}

package io.election.node;

import io.election.api.log.LogQueue;
import io.election.api.thread.DaemonThreads;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Ends a node that has run out of memory, so that it is restarted and does not hang. A jar cannot
 * set {@code -XX:+ExitOnOutOfMemoryError} for itself, and libraries catch the error. So this class
 * looks for it in three places: in threads that die, in the log, and in the heap itself.
 */
final class OutOfMemoryExit extends Handler {

  /** The same as with {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int EXIT_CODE = 3;

  private static final int MOST_CAUSES = 16;
  private static final int PROBE_BYTES = 64 * 1024;
  private static final long TOUCH_MILLIS = 1_000;

  private OutOfMemoryExit() {}

  /** Begins to watch. The log manager has to be chosen before. */
  static void install() {
    Logger.getLogger("").addHandler(new OutOfMemoryExit());
    Thread.setDefaultUncaughtExceptionHandler(OutOfMemoryExit::threadDied);
    // Loads now what the exit needs; there may be no memory for that later.
    LogQueue.shared().flush();
    Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
    DaemonThreads.named("election-memory", OutOfMemoryExit::watchHeap).start();
  }

  private static void threadDied(Thread thread, Throwable failure) {
    if (isOutOfMemory(failure)) {
      exit(failure);
    }
    System.err.print("Exception in thread \"" + thread.getName() + "\" ");
    failure.printStackTrace(System.err);
  }

  /**
   * The JVM clears all soft references before it throws the error. It may clear one for other
   * reasons too, so an allocation of a sixteenth of the heap decides.
   */
  @SuppressWarnings(
      "ReachabilityFenceUsage") // The fence only keeps the allocation from being elided.
  private static void watchHeap() {
    ReferenceQueue<Object> cleared = new ReferenceQueue<>();
    try {
      SoftReference<Object> canary = new SoftReference<>(new Object(), cleared);
      while (true) {
        if (cleared.remove(TOUCH_MILLIS) != null || canary.get() == null) {
          int pieces = (int) Math.min(256, Runtime.getRuntime().maxMemory() / 16 / PROBE_BYTES);
          Reference.reachabilityFence(new byte[pieces][PROBE_BYTES]);
          canary = new SoftReference<>(new Object(), cleared);
        }
      }
    } catch (OutOfMemoryError full) {
      exit(full);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isOutOfMemory(@Nullable Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++) {
      if (cause instanceof OutOfMemoryError) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  private static void exit(Throwable error) {
    try {
      System.err.print("election: the node exits after ");
      System.err.println(error);
      LogQueue.shared().flush();
    } finally {
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }

  @Override
  public void publish(LogRecord line) {
    Throwable thrown = line.getThrown();
    if (thrown != null && isOutOfMemory(thrown)) {
      // On another thread: this may be the one that writes the log, and the exit waits for it.
      try {
        new Thread(() -> exit(thrown), "election-memory-exit").start();
      } catch (OutOfMemoryError again) {
        exit(thrown);
      }
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}

package io.election.framework.calls;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one application that are in a {@code @LeaderOnly} method. A stop interrupts those
 * that outlast its drain (rule R3). Otherwise the framework would wait for them again, while the
 * next leader works.
 */
public class RunningCalls {

  private static final Logger LOG = QueuedLogger.create();

  /** The outermost call of each thread. */
  private final Map<Thread, String> calls = new HashMap<>();

  /** Runs a call on the present thread. */
  <T extends @Nullable Object> T run(String description, Callable<T> call) throws Exception {
    boolean isOutermost = enter(description);
    try {
      return call.call();
    } finally {
      if (isOutermost) {
        exit();
      }
    }
  }

  private synchronized boolean enter(String description) {
    return calls.putIfAbsent(Thread.currentThread(), description) == null;
  }

  private synchronized void exit() {
    calls.remove(Thread.currentThread());
  }

  /** To be called after the last drain, when no lease covers any call. */
  public final synchronized void interruptAll() {
    calls.forEach(
        (thread, description) -> {
          LOG.log(
              Level.INFO,
              "the application is stopping and no longer leads, so it interrupts " + description);
          thread.interrupt();
        });
  }
}

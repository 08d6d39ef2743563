package io.election.quarkus;

import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jboss.logging.Logger;

/**
 * The threads that are in a {@code @LeaderOnly} method. A stop interrupts those that outlast its
 * drain (rule R3). Otherwise Quarkus would wait for them again, while the next leader works.
 */
@Singleton
class CallThreads {

  private static final Logger LOG = new QueuedJbossLogger();

  /** The outermost call of each thread. */
  private final Map<Thread, String> calls = new HashMap<>();

  /** Runs a call on the present thread. */
  <T> T run(String description, Callable<T> call) throws Exception {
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
  synchronized void interruptAll() {
    calls.forEach(
        (thread, description) -> {
          LOG.infof(
              "the application is stopping and no longer leads, so it interrupts %s", description);
          thread.interrupt();
        });
  }
}

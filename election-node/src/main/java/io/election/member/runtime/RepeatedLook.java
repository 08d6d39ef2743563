package io.election.member.runtime;

import io.election.api.thread.DaemonThreads;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs a watcher's look once a second on a thread of its own. An executor would silently end the
 * watcher at its first exception; this logs the first of a series and goes on.
 */
public final class RepeatedLook implements AutoCloseable {

  private final String name;
  private final Runnable look;
  private final ScheduledExecutorService looks;
  private boolean isFailing;

  public RepeatedLook(String name, Runnable look) {
    this.name = name;
    this.look = look;
    this.looks = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(name));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // It never fails, and close() ends it.
  public void start() {
    looks.scheduleWithFixedDelay(this::lookOnce, 1, 1, TimeUnit.SECONDS);
  }

  void lookOnce() {
    try {
      look.run();
      isFailing = false;
    } catch (RuntimeException | Error failure) {
      if (!isFailing && !looks.isShutdown()) {
        NodeLog.warn(failure, "%s failed, and tries again each second", name);
      }
      isFailing = true;
    }
  }

  @Override
  public void close() {
    looks.shutdownNow();
  }
}

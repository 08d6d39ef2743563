package io.election.member.runtime;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import java.util.concurrent.TimeUnit;

/** Runs a watcher's look once a second on a thread of its own, also after a failure. */
public final class RepeatedLook implements AutoCloseable {

  private final Runnable look;
  private final Thread thread;
  private volatile boolean isClosed;

  public RepeatedLook(String name, Runnable look) {
    this.look = look;
    this.thread = DaemonThreads.named(name, Survival.ofLoop(QueuedLogger.create(), this::run));
  }

  public void start() {
    thread.start();
  }

  private void run() {
    while (!isClosed) {
      try {
        TimeUnit.SECONDS.sleep(1);
        look.run();
      } catch (InterruptedException interrupted) {
        // The flag tells a close from an interrupt that a look has left behind.
      } catch (RuntimeException failure) {
        if (!isClosed) {
          throw failure;
        }
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }
}

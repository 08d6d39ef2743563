package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import java.time.Duration;

/** Tells a permit again and again how long a lease still runs. */
abstract class LeaseSource implements AutoCloseable {

  private static final int READINGS_A_LEASE = 10;
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

  final WorkPermit permit;
  private final Thread thread;
  private Runnable afterAnswer = () -> {};
  private volatile boolean closed;

  LeaseSource(String threadName, WorkPermit permit) {
    this.permit = permit;
    this.thread = DaemonThreads.named(threadName, this::run);
  }

  /**
   * Begins, on a thread of its own.
   *
   * @param afterAnswer called on that thread after the permit was told something
   */
  final void start(Runnable afterAnswer) {
    this.afterAnswer = afterAnswer;
    thread.start();
  }

  private void run() {
    try {
      while (!closed) {
        read(afterAnswer);
        // The granted lease may be much shorter than the ttl that was asked for.
        Thread.sleep(partOfLease(READINGS_A_LEASE, SHORTEST_PAUSE, LONGEST_PAUSE).toMillis());
      }
    } catch (InterruptedException exception) {
      Thread.currentThread().interrupt();
    }
  }

  final Duration partOfLease(int parts, Duration atLeast, Duration atMost) {
    Duration part = Duration.ofNanos(permit.leaseNanos() / parts);
    if (part.compareTo(atLeast) < 0) {
      return atLeast;
    }
    return part.compareTo(atMost) > 0 ? atMost : part;
  }

  /** Reads the lease once. If there is an answer, it tells the permit and runs the callback. */
  abstract void read(Runnable afterAnswer);

  /** Why nothing is certain, in a few words for people. */
  abstract String failure();

  @Override
  public final void close() {
    closed = true;
    thread.interrupt();
  }
}

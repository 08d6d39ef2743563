package io.election.cli.run;

import io.election.api.Leadership;
import io.election.api.thread.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The lease of a leadership that this process has itself: read from memory. */
final class HeldLease implements LeaseSource {

  private static final int LOOKS_A_LEASE = 10;
  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

  private final Leadership leadership;
  private final WorkPermit permit;
  private final LongSupplier clock;
  private final Thread thread;
  private Runnable afterAnswer = () -> {};
  private volatile boolean closed;

  HeldLease(Leadership leadership, WorkPermit permit, LongSupplier clock) {
    this.leadership = leadership;
    this.permit = permit;
    this.clock = clock;
    this.thread = DaemonThreads.named("held lease", this::run);
  }

  @Override
  public void start(Runnable afterAnswer) {
    this.afterAnswer = afterAnswer;
    thread.start();
  }

  private void run() {
    try {
      while (!closed) {
        long askedNanos = clock.getAsLong();
        Duration remaining = leadership.remaining();
        if (remaining.isZero()) {
          permit.end(askedNanos, "leadership is lost");
        } else {
          permit.vouched(remaining, askedNanos);
        }
        afterAnswer.run();
        // The granted lease may be much shorter than the ttl that was asked for.
        long pause = Math.min(permit.leaseNanos() / LOOKS_A_LEASE, LONGEST_PAUSE.toNanos());
        TimeUnit.NANOSECONDS.sleep(Math.max(pause, SHORTEST_PAUSE.toNanos()));
      }
    } catch (InterruptedException exception) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String failure() {
    return "too little of it is left";
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}

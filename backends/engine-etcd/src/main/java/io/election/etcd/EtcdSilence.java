package io.election.etcd;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides when a silent etcd counts as gone, so that another may take its place (rule K21). Safe
 * for use by any thread.
 */
final class EtcdSilence {

  private static final Duration SHORTEST_WAIT = Duration.ofMinutes(1);
  private static final int TTLS_IN_WAIT = 5;

  private final Duration wait;
  private final LongSupplier clock;

  // Guarded by this.
  private boolean hasSeenTwo;
  private boolean isSilent;
  private long silentSinceNanos;
  private long askedAtNanos;

  EtcdSilence(Duration ttl, LongSupplier clock) {
    Duration ttls = ttl.multipliedBy(TTLS_IN_WAIT);
    this.wait = ttls.compareTo(SHORTEST_WAIT) > 0 ? ttls : SHORTEST_WAIT;
    this.clock = clock;
  }

  /** Returns how long the known etcd has to be silent once another has run beside it. */
  Duration waitAfterTwo() {
    return wait;
  }

  /** Notes that the known etcd has answered. */
  synchronized void heard() {
    isSilent = false;
  }

  /** Notes that it has answered while another etcd runs, which therefore has not replaced it. */
  synchronized void heardBesideAnother() {
    hasSeenTwo = true;
    heard();
  }

  /** Notes that the known etcd has not answered, and returns whether it counts as gone. */
  synchronized boolean missed() {
    long now = clock.getAsLong();
    // It may have run while nobody asked.
    if (!isSilent || now - askedAtNanos > wait.toNanos() / 2) {
      isSilent = true;
      silentSinceNanos = now;
    }
    askedAtNanos = now;
    return !hasSeenTwo || now - silentSinceNanos >= wait.toNanos();
  }
}

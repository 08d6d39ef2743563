package io.election.etcd;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Notices that etcd was restored from a backup (rule G10). All names draw their tokens from one
 * revision, so the highest token of any name is enough to tell.
 */
final class EtcdRestores {
  private static final Logger LOG = QueuedLogger.create();

  private final LongSupplier clock;
  private final long ttlNanos;
  private final AtomicLong highestToken = new AtomicLong();
  private final AtomicLong latestRevision = new AtomicLong();
  private volatile long waitUntilNanos = Long.MIN_VALUE;

  EtcdRestores(LongSupplier clock, Duration ttl) {
    this.clock = clock;
    this.ttlNanos = ttl.toNanos();
  }

  void saw(long token) {
    highestToken.accumulateAndGet(token, Math::max);
  }

  long highestToken() {
    return highestToken.get();
  }

  /**
   * Takes in the revision of an answer. The requests must not overlap.
   *
   * @return whether it has fallen
   */
  boolean sawRevision(long revision) {
    if (revision >= latestRevision.getAndSet(revision)) {
      return false;
    }
    noticed();
    return true;
  }

  /** Warns, and begins the wait for holders whose keys are not in the backup. */
  void noticed() {
    if (!isWaiting()) {
      long token = highestToken();
      LOG.log(
          Level.WARNING,
          () ->
              "etcd has lost its latest writes, as after a restore; this replica waits for a ttl and"
                  + " continues above the token "
                  + token
                  + "; set election.token-floor above all earlier tokens");
      waitUntilNanos = clock.getAsLong() + ttlNanos;
    }
  }

  boolean isWaiting() {
    return clock.getAsLong() < waitUntilNanos;
  }
}

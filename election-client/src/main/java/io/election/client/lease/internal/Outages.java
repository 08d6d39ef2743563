package io.election.client.lease.internal;

import io.election.api.lease.LeaseException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices when the server has not answered for half a ttl. The holder of a name may have had the
 * same outage, so it gets a head start (rule G11). Safe for use by several threads.
 */
public final class Outages {
  /** A server that fails again and again must not keep a name with a dead holder. */
  private static final int MOST_HEAD_STARTS = 3;

  private final LongSupplier clock;
  private long shortestNanos = Long.MAX_VALUE;
  private long failingSinceNanos = Long.MAX_VALUE;
  private long endNanos;
  private long count;

  /** A read of the server. */
  @FunctionalInterface
  public interface Read<T> {
    T run() throws LeaseException;
  }

  /** Counts no outage until it is {@linkplain #useTtl given a ttl}. */
  public Outages(LongSupplier clock) {
    this.clock = clock;
  }

  /** Sets the ttl of this client. */
  public synchronized void useTtl(Duration ttl) {
    shortestNanos = ttl.toNanos() / 2;
  }

  /** Runs a read, and notes whether and when it was answered. */
  public <T> T watch(Read<T> read) throws LeaseException {
    long sentNanos = clock.getAsLong();
    try {
      T answer = read.run();
      answered(sentNanos);
      return answer;
    } catch (LeaseException failure) {
      failed(sentNanos);
      throw failure;
    }
  }

  private synchronized void failed(long sentNanos) {
    failingSinceNanos = Math.min(failingSinceNanos, sentNanos);
  }

  private synchronized void answered(long sentNanos) {
    long now = clock.getAsLong();
    long since = Math.min(failingSinceNanos, sentNanos);
    // Several reads may have waited through the same outage.
    if (now - (count == 0 ? since : Math.max(since, endNanos)) >= shortestNanos) {
      count++;
      endNanos = now;
    }
    failingSinceNanos = Long.MAX_VALUE;
  }

  /** The number of outages that have ended. */
  public synchronized long count() {
    return count;
  }

  /**
   * Whether the name is still kept for its holder.
   *
   * @param countThen the {@link #count} at the holder's latest sign of life
   */
  public synchronized boolean isHeadStart(long countThen, Duration ttl) {
    return count > 0
        && count - countThen <= MOST_HEAD_STARTS
        && Duration.ofNanos(clock.getAsLong() - endNanos).compareTo(ttl) < 0;
  }
}

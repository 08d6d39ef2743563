package io.election.jdbc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Of several calls with the same work, only the first that has a connection does it. */
final class ConnectionRace {
  private final AtomicBoolean isDecided;
  private final Semaphore news;

  ConnectionRace() {
    this(false, new Semaphore(0));
  }

  private ConnectionRace(boolean isDecided, Semaphore news) {
    this.isDecided = new AtomicBoolean(isDecided);
    this.news = news;
  }

  /** Returns the race for a call that may connect, but not win. */
  ConnectionRace lost() {
    return new ConnectionRace(true, news);
  }

  /** Returns true once. */
  boolean win() {
    boolean isFirst = isDecided.compareAndSet(false, true);
    wake();
    return isFirst;
  }

  boolean isDecided() {
    return isDecided.get();
  }

  void wake() {
    news.release();
  }

  /** Waits until a call wins or ends, and returns whether one did. */
  boolean await(long nanos) throws InterruptedException {
    return news.tryAcquire(nanos, NANOSECONDS);
  }
}

package io.election.tasks.internal.work;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * One thread that looks at what may be due: when the clock says so, and whenever it is told to look
 * again. To tell it takes no lock, so the loop's thread may.
 */
final class Watch implements AutoCloseable {

  /** The answer of a duty that nothing but news can make due. */
  static final long ON_NEWS = Long.MAX_VALUE;

  private static final long AFTER_FAULT_NANOS = 100_000_000;

  private static final Logger LOG = QueuedLogger.create();

  private final LongSupplier clock;
  private final List<Duty> duties = new CopyOnWriteArrayList<>();
  private final Thread thread;
  private volatile boolean closed;

  /** The duties whose latest look failed. Of the watch's thread alone. */
  private final Set<Duty> failing = new HashSet<>();

  /** Something to look after. */
  @FunctionalInterface
  interface Duty {

    /**
     * Does what is due. Called by the watch's thread alone.
     *
     * @return the time of the next look at the latest; {@link #ON_NEWS} if none is needed
     */
    long look();
  }

  Watch(String name, LongSupplier clock) {
    this.clock = clock;
    this.thread = DaemonThreads.named("election-watch-" + name, Survival.ofLoop(LOG, this::run));
  }

  /** Begins to look. To be called once. */
  void start() {
    thread.start();
  }

  /** Takes a duty over, from the next look on. */
  void attend(Duty duty) {
    duties.add(duty);
  }

  /** Gives it up again. */
  void forget(Duty duty) {
    duties.remove(duty);
  }

  /** There may be news. Nothing that was there before this call is overlooked. */
  void look() {
    LockSupport.unpark(thread);
  }

  private void run() {
    while (!closed) {
      long next = ON_NEWS;
      for (Duty duty : duties) {
        next = Math.min(next, look(duty));
      }
      parkUntil(next);
    }
  }

  private long look(Duty duty) {
    try {
      long next = duty.look();
      failing.remove(duty);
      return next;
    } catch (RuntimeException | Error fault) {
      // Tasks must be interrupted in time whatever else is wrong, and no news may come before.
      if (failing.add(duty)) {
        LOG.log(Level.ERROR, "the watchdog of listeners and tasks failed", fault);
      }
      return clock.getAsLong() + AFTER_FAULT_NANOS;
    }
  }

  private void parkUntil(long nanos) {
    if (nanos == ON_NEWS) {
      LockSupport.park(this);
    } else {
      LockSupport.parkNanos(this, nanos - clock.getAsLong());
    }
    // An interrupted thread would never park again.
    Thread.interrupted();
  }

  /** Looks after nothing any more. */
  @Override
  public void close() {
    closed = true;
    look();
  }
}

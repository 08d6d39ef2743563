package io.election.api.thread.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code synchronized} where the application's threads meet a thread that keeps leases or
 * jobs (rule S7). It is reentrant and unfair, and its sections must not block.
 *
 * <p>Java's monitors and locks wake only their first waiter. If that is a virtual thread, all
 * others stand at a free lock until it has a carrier, which may take as long as a crowd takes to
 * start. Here, platform threads have a queue of their own. An owner must not wait for a carrier
 * either, so a virtual thread spins for a further monitor.
 */
public final class BargingMonitor implements AutoCloseable {

  /** Most sections end before a thread could have parked. */
  private static final int FIRST_TRIES = 100;

  /** The owner may need the carrier of a thread that spins, if its section has blocked. */
  private static final long LONGEST_SPIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A pause of the process counts only so much against that limit. */
  private static final long LONGEST_TRY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Even if they are compiled, so many calls take about a kilobyte of the stack. */
  private static final int SPARE_FRAMES = 64;

  private static final ThreadLocal<Owned> OWNED = ThreadLocal.withInitial(Owned::new);
  private static final ScopedValue<Boolean> URGENT = ScopedValue.newInstance();
  private static final VarHandle OWNER;
  private static final VarHandle QUEUES;

  static {
    try {
      MethodHandles.Lookup own = MethodHandles.lookup();
      OWNER = own.findVarHandle(BargingMonitor.class, "owner", Thread.class);
      QUEUES = own.findVarHandle(BargingMonitor.class, "queues", Queues.class);
    } catch (ReflectiveOperationException impossible) {
      throw new ExceptionInInitializerError(impossible);
    }
  }

  /** Counts the monitors that one virtual thread owns. */
  private static final class Owned {
    int count;
  }

  private record Queues(Waiters urgent, Waiters platform, Waiters virtual) {}

  private volatile @Nullable Thread owner;

  /** Null until a thread has had to wait, since each key and each job has a monitor. */
  private volatile @Nullable Queues queues;

  /** Whether a thread has spun in vain for the present owner. */
  private volatile boolean isStuck;

  // Of the owner alone.
  private int depth;
  private @Nullable Owned owned;

  /** Makes a free monitor. */
  public BargingMonitor() {}

  /** Runs a loop that all callers depend on, so that it never queues behind them. */
  public static void runUrgently(Runnable loop) {
    ScopedValue.where(URGENT, true).run(loop);
  }

  /** Waits for the monitor, and ignores interrupts. The caller must close the result. */
  public BargingMonitor enter() {
    requireStack(SPARE_FRAMES);
    Thread thread = Thread.currentThread();
    if (!thread.equals(owner)) {
      Owned ofThread = thread.isVirtual() ? OWNED.get() : null;
      if (!tryEnter()
          && !tryBriefly()
          && !(ofThread != null && ofThread.count > 0 && keepCarrier())) {
        park(thread);
      }
      owned = ofThread;
      if (ofThread != null) {
        ofThread.count++;
      }
    }
    depth++;
    return this;
  }

  /**
   * Lets a stack overflow before the monitor is taken. Unlike the end of {@code synchronized},
   * {@link #close} is a call, and an overflow there would keep the monitor for good.
   */
  private static void requireStack(int frames) {
    if (frames > 0) {
      requireStack(frames - 1);
    }
  }

  private boolean tryEnter() {
    return owner == null && OWNER.compareAndSet(this, null, Thread.currentThread());
  }

  private boolean tryBriefly() {
    for (int tries = 0; tries < FIRST_TRIES; tries++) {
      Thread.onSpinWait();
      if (tryEnter()) {
        return true;
      }
    }
    return false;
  }

  /** Returns false if the owner seems to be stuck. */
  private boolean keepCarrier() {
    long leftNanos = LONGEST_SPIN_NANOS;
    while (!isStuck) {
      long sinceNanos = System.nanoTime();
      if (tryBriefly()) {
        return true;
      }
      leftNanos -= Math.min(System.nanoTime() - sinceNanos, LONGEST_TRY_NANOS);
      if (leftNanos <= 0) {
        isStuck = true;
      }
    }
    return false;
  }

  private void park(Thread thread) {
    Queues present = queues;
    while (present == null) {
      QUEUES.compareAndSet(
          this, null, new Queues(new Waiters(this), new Waiters(this), new Waiters(this)));
      present = queues;
    }
    Waiters usual = thread.isVirtual() ? present.virtual() : present.platform();
    (URGENT.isBound() ? present.urgent() : usual).acquire(0);
    // The wait may have used up a wake-up that was meant for the thread's own loop.
    LockSupport.unpark(thread);
  }

  /** Leaves the monitor. */
  @Override
  public void close() {
    if (--depth > 0) {
      return;
    }
    if (owned != null) {
      owned.count--;
      owned = null;
    }
    if (isStuck) {
      isStuck = false;
    }
    owner = null;
    Queues present = queues;
    if (present != null) {
      present.urgent().release(0);
      present.platform().release(0);
      present.virtual().release(0);
    }
  }

  /** Only queues threads and wakes the first. The monitor has the state. */
  private static final class Waiters extends AbstractQueuedSynchronizer {
    private static final long serialVersionUID = 1;

    private final transient BargingMonitor monitor;

    Waiters(BargingMonitor monitor) {
      this.monitor = monitor;
    }

    @Override
    protected boolean tryAcquire(int unused) {
      return monitor.tryEnter();
    }

    @Override
    protected boolean tryRelease(int unused) {
      return true;
    }
  }
}

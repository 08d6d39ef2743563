package io.election.engine.driver;

import io.election.api.thread.DaemonThreads;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that turns a {@link MachineDriver}. While it sleeps, a thread that delivers an input
 * may take the turn itself, because a thread switch costs more than the step. One thread turns at a
 * time, and a delivering thread never waits for another (rule S3).
 */
final class LoopThread {

  private final MachineDriver driver;
  private final LongSupplier clock;
  private final Consumer<@Nullable Throwable> whenEnded;
  private final Thread thread;
  private final ReentrantLock turn = new ReentrantLock();
  private volatile Thread turning;

  // Guarded by turn.
  private long sleepsUntilNanos = Long.MIN_VALUE;
  private boolean isDelivering;
  private @Nullable Throwable fault;

  /**
   * Prepares the thread.
   *
   * @param whenEnded runs on the thread after the last turn, with the failure that ended it, if any
   */
  LoopThread(
      String name,
      MachineDriver driver,
      LongSupplier clock,
      Consumer<@Nullable Throwable> whenEnded) {
    this.driver = driver;
    this.clock = clock;
    this.whenEnded = whenEnded;
    this.thread = DaemonThreads.named(name, this::run);
    this.turning = thread;
  }

  void start() {
    thread.start();
  }

  /** The thread that takes the present turn, or should take it. */
  Thread turning() {
    return turning;
  }

  /** The driver has a new input. */
  void wake() {
    if (!turn.isHeldByCurrentThread() || !isDelivering) {
      LockSupport.unpark(thread);
    }
  }

  /** Runs a delivery to the driver, and then the election's turn if no other thread is about to. */
  void deliverAndTurn(Runnable delivery) {
    if (turn.isHeldByCurrentThread() || !turn.tryLock()) {
      delivery.run();
      return;
    }
    boolean needsThread;
    try {
      needsThread = turnHere(delivery);
    } finally {
      turning = thread;
      turn.unlock();
    }
    if (needsThread) {
      LockSupport.unpark(thread);
    }
  }

  /** Returns whether the thread has to wake up earlier than it has planned. */
  private boolean turnHere(Runnable delivery) {
    isDelivering = true;
    try {
      delivery.run();
    } finally {
      isDelivering = false;
    }
    // Nobody stands in for a thread that is late: without timers the node must not take part.
    if (fault != null || clock.getAsLong() >= sleepsUntilNanos) {
      return true;
    }
    turning = Thread.currentThread();
    try {
      driver.turnElection();
    } catch (RuntimeException | Error broken) {
      fault = broken;
    }
    return fault != null || driver.wakeUpAtNanos() < sleepsUntilNanos;
  }

  private void run() {
    turn.lock();
    try {
      driver.start();
      while (fault == null && !driver.hasStopped()) {
        driver.turn();
        if (!driver.hasStopped()) {
          sleep();
        }
      }
    } catch (RuntimeException | Error broken) {
      fault = broken;
    } finally {
      // The lock is kept for good, so no turn follows.
      whenEnded.accept(fault);
    }
  }

  private void sleep() {
    long untilNanos = driver.wakeUpAtNanos();
    sleepsUntilNanos = untilNanos;
    turn.unlock();
    try {
      LockSupport.parkNanos(this, untilNanos - clock.getAsLong());
      // An interrupted thread would never park again.
      Thread.interrupted();
    } finally {
      turn.lock();
    }
  }

  /** Waits at most two seconds for the thread to end. */
  void join() {
    try {
      thread.join(TimeUnit.SECONDS.toMillis(2));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

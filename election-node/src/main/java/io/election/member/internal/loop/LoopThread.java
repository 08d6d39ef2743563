package io.election.member.internal.loop;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import io.election.engine.driver.MachineDriver;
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
  private final Runnable end;
  private final Thread thread;
  private final ReentrantLock turn = new ReentrantLock();
  private volatile Thread turning;

  // Written only during a turn.
  private volatile long sleepsUntilNanos = Long.MIN_VALUE;
  private volatile boolean isDelivering;
  private volatile @Nullable Throwable fault;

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
    // S5: the end turns the node unhealthy, so a full heap must not prevent it.
    this.end = Survival.ofStep(QueuedLogger.create(), () -> whenEnded.accept(fault));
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
    // S7: a virtual thread could lose its carrier in the middle of the turn.
    if (Thread.currentThread().isVirtual() || turn.isHeldByCurrentThread() || !turn.tryLock()) {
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
    try {
      for (boolean goesOn = takeTurn(true); goesOn; goesOn = takeTurn(false)) {
        LockSupport.parkNanos(this, sleepsUntilNanos - clock.getAsLong());
        // An interrupted thread would never park again.
        Thread.interrupted();
      }
    } catch (Error betweenTurns) {
      fault = betweenTurns;
    }
    // After an error between turns, a delivering thread may still be in one.
    while (turn.isLocked()) {
      LockSupport.parkNanos(1_000_000);
    }
    end.run();
  }

  /** Returns false after the last turn. The thread then counts as late, so nobody takes another. */
  private boolean takeTurn(boolean isFirst) {
    turn.lock();
    try {
      sleepsUntilNanos = Long.MIN_VALUE;
      if (isFirst) {
        driver.start();
      }
      if (fault == null) {
        driver.turn();
      }
      if (fault != null || driver.hasStopped()) {
        return false;
      }
      sleepsUntilNanos = driver.wakeUpAtNanos();
      return true;
    } catch (RuntimeException | Error broken) {
      fault = broken;
      return false;
    } finally {
      turn.unlock();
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

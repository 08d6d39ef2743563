package io.election.member.internal.loop;

import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import io.election.engine.driver.ElectionMeter;
import io.election.engine.driver.LoopProgress;
import io.election.engine.driver.PublishedView;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Looks at the loop's thread from outside, since a thread that is stuck cannot say so itself: in a
 * log whose pipe is full, or in a transport that blocks. What it guards needs no rescue: nobody
 * renews the lease of a stuck leader, so {@code isLeader()} turns false and its tasks are
 * interrupted in time (rules L2, S3). This tells people and health checks why.
 *
 * <p>It counts its own looks, so that a process that was stopped as a whole, or collected garbage
 * for long, does not pass for one whose thread is stuck.
 */
final class LoopWatchdog implements AutoCloseable {

  /** At so many looks in a row the thread must be at the same step, or late for the same one. */
  static final int LOOKS_UNTIL_ALARM = 4;

  /**
   * The log tells only what lasts: a busy machine may load classes for as long as an alarm takes.
   */
  static final int LOOKS_UNTIL_TOLD = 3 * LOOKS_UNTIL_ALARM;

  private final Logger log;
  private final int nodeId;
  private final Supplier<Thread> watched;
  private final LoopProgress progress;
  private final LongSupplier clock;
  private final PublishedView shown;
  private final ElectionMeter meter;
  private final Duration betweenLooks;
  private final Thread thread;
  private volatile boolean closed;
  private long lastStep;
  private int looksAtStep;

  /**
   * @param watched the thread that takes the present turn
   * @param limit how long a step may take
   */
  LoopWatchdog(
      int nodeId,
      Supplier<Thread> watched,
      LoopProgress progress,
      LoopEnvironment environment,
      PublishedView shown,
      ElectionMeter meter,
      Duration limit) {
    this.nodeId = nodeId;
    this.watched = watched;
    this.progress = progress;
    this.clock = environment.clock();
    this.log = environment.log();
    this.shown = shown;
    this.meter = meter;
    this.betweenLooks = limit.dividedBy(LOOKS_UNTIL_ALARM);
    this.thread =
        DaemonThreads.named(
            "election-watchdog-" + environment.name(), Survival.ofLoop(log, this::run));
  }

  void start() {
    thread.start();
  }

  private void run() {
    while (!closed) {
      LockSupport.parkNanos(this, betweenLooks.toNanos());
      if (!closed) {
        look();
      }
    }
  }

  void look() {
    long step = progress.steps();
    if (step != lastStep || !progress.isDue(clock.getAsLong())) {
      if (looksAtStep >= LOOKS_UNTIL_ALARM) {
        shown.stalled(null);
      }
      if (looksAtStep >= LOOKS_UNTIL_TOLD) {
        log.log(Level.INFO, "node " + nodeId + ": the election's thread goes on");
      }
      lastStep = step;
      looksAtStep = 0;
    } else if (++looksAtStep == LOOKS_UNTIL_ALARM) {
      shown.stalled(failure(watched.get().getStackTrace()));
      meter.loopStalled();
    } else if (looksAtStep == LOOKS_UNTIL_TOLD) {
      tell(watched.get().getStackTrace());
    }
  }

  private static String failure(StackTraceElement[] stack) {
    return String.format(
        Locale.ROOT,
        "the election's thread does not return from %s; this node neither votes nor leads until it does",
        stack.length == 0 ? "its work" : stack[0].getClassName() + "." + stack[0].getMethodName());
  }

  /** One line for the operator; the stack is for whoever looks closer. */
  private void tell(StackTraceElement[] stack) {
    log.log(Level.WARNING, "node " + nodeId + ": " + failure(stack));
    Throwable where = new Throwable("stack of the election's thread");
    where.setStackTrace(stack);
    log.log(Level.DEBUG, "node " + nodeId + ": where it is", where);
  }

  /** Watches no more. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}

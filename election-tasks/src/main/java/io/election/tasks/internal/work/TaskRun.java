package io.election.tasks.internal.work;

import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.engine.loop.Container;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One run of a leader's task, on a thread of its own. Safe for use by any thread. */
final class TaskRun {

  private final LeaderTask task;
  private final Leadership leadership;
  private final ListenerFailures failures;
  private final Container container;
  private final Runnable whenOver;
  private final Thread thread;
  private volatile boolean waitsForHandOver;

  // Guarded by this: no interrupt may reach a thread whose task has ended.
  private boolean interrupted;
  private boolean failed;
  private boolean ended;

  /** Starts a run of a task in the leadership of a term. */
  @FunctionalInterface
  interface Starter {
    TaskRun start(LeaderTask task, long term);
  }

  private TaskRun(
      String name,
      LeaderTask task,
      Leadership leadership,
      ListenerFailures failures,
      Container container,
      Runnable whenOver) {
    this.task = task;
    this.leadership = leadership;
    this.failures = failures;
    this.container = container;
    this.whenOver = whenOver;
    this.thread =
        container.newThread("election-task-" + name + "-term-" + leadership.term(), this::run);
  }

  /**
   * @param whenOver called on the run's thread when it ends, and when it begins or ends to wait for
   *     a hand-over
   */
  static TaskRun start(
      String name,
      LeaderTask task,
      Leadership leadership,
      ListenerFailures failures,
      Container container,
      Runnable whenOver) {
    TaskRun run = new TaskRun(name, task, leadership, failures, container, whenOver);
    try {
      run.thread.start();
    } catch (OutOfMemoryError noMoreThreads) {
      run.fail(noMoreThreads);
      run.end();
    }
    return run;
  }

  long term() {
    return leadership.term();
  }

  private void run() {
    try (Registration work = HeldUp.begin(this::waitsForHandOver)) {
      container.run(this::runTask);
    } catch (Error notBegun) {
      // Otherwise the task would count as returned, and the leader would go on without it.
      fail(notBegun);
    } finally {
      end();
      whenOver.run();
    }
  }

  private void waitsForHandOver(boolean waits) {
    waitsForHandOver = waits;
    whenOver.run();
  }

  private void runTask() {
    try {
      task.run(leadership);
    } catch (Throwable failure) {
      if (!wasInterrupted() || !isInterruption(failure)) {
        fail(failure);
      }
    }
  }

  private void fail(Throwable failure) {
    synchronized (this) {
      failed = true;
    }
    failures.add(
        String.format(
            Locale.ROOT, "leader task %s failed in term %d", task.getClass().getName(), term()),
        failure);
  }

  private synchronized void end() {
    ended = true;
  }

  /** Asks the task to end. Twice does no harm. */
  synchronized void interrupt() {
    if (!ended && !interrupted) {
      interrupted = true;
      thread.interrupt();
    }
  }

  synchronized boolean hasEnded() {
    return ended;
  }

  /** Whether it waits for the result of the node's hand-over. */
  boolean waitsForHandOver() {
    return waitsForHandOver;
  }

  /** Names the task in the log. */
  String description() {
    return task.outlivesThisProcess()
        ? "work in another process"
        : "leader task " + task.getClass().getName().replaceFirst("\\$\\$Lambda.*", "");
  }

  /** Logs and counts that it goes on after its interrupt, with the stack of its thread. */
  void reportThatItGoesOn() {
    Throwable place = new Throwable("stack of the task");
    place.setStackTrace(thread.getStackTrace());
    failures.add(
        String.format(
            Locale.ROOT,
            "%s of term %d has not ended after its interrupt; its next run cannot start until it has",
            description(),
            term()),
        place);
  }

  /** Logs that the run before this one was interrupted although the leadership went on. */
  void reportRestart() {
    failures.warn(
        description()
            + " starts again in term "
            + term()
            + "; it was interrupted because the lease was renewed late");
  }

  synchronized boolean hasFailed() {
    return failed;
  }

  /** Whether it was asked to end before it had. */
  synchronized boolean wasInterrupted() {
    return interrupted;
  }

  /** Libraries wrap an interrupt in exceptions of their own. */
  private static boolean isInterruption(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof InterruptedException
            || failure instanceof ClosedByInterruptException
            || failure instanceof InterruptedIOException
            || isInterruption(failure.getCause()));
  }
}

package io.election.tasks.internal.work;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps the drains of one election waiting until it ends (rule R2). Safe for use by any thread. */
public class DrainHold {
  public final String description;
  public final @Nullable LeaderCalls awaitedBy;
  protected final CompletableFuture<Void> end = new CompletableFuture<>();

  /** Completes when a drain that begins now need not wait any longer. */
  volatile CompletableFuture<Void> released = new CompletableFuture<>();

  protected DrainHold(String description, @Nullable LeaderCalls awaitedBy) {
    this.description = description;
    this.awaitedBy = awaitedBy;
  }

  /** Runs an action when it has ended. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions do not fail.
  public final void onEnd(Runnable action) {
    end.thenRun(action);
  }

  /** Returns whether it has ended. */
  public final boolean hasEnded() {
    return end.isDone();
  }

  /** Reacts if its lease has ended first, and returns whether nothing is left to watch. */
  protected boolean checkLease() {
    return true;
  }

  /** Returns whether it is a job's run that still has its lease. */
  protected boolean isWorkingRun() {
    return false;
  }

  /** Returns whether the calling thread has entered it. */
  protected boolean isOfThisThread() {
    return false;
  }

  /** Lets the drains that wait go on. */
  final void release() {
    released.complete(null);
  }

  /** While its thread waits for the node's hand-over, that does not wait for it. */
  final void waitsForHandOver(boolean waits) {
    if (awaitedBy != null && awaitedBy.areOfNode && isOfThisThread()) {
      if (waits) {
        release();
      } else {
        holdAgain();
      }
    }
  }

  /** Makes later drains wait again, unless this has ended. */
  private synchronized void holdAgain() {
    if (!hasEnded() && released.isDone()) {
      released = new CompletableFuture<>();
    }
  }
}

package io.election.tasks;

import java.util.concurrent.CompletableFuture;

/** Keeps the drains of one election waiting until it ends (rule R2). Safe for use by any thread. */
class DrainHold {
  final String description;
  final CompletableFuture<Void> end = new CompletableFuture<>();

  private volatile CompletableFuture<Void> released = new CompletableFuture<>();

  DrainHold(String description) {
    this.description = description;
  }

  /** Completes when a drain that begins now need not wait any longer. */
  final CompletableFuture<Void> released() {
    return released;
  }

  /** Lets the drains that wait go on. */
  final void release() {
    released().complete(null);
  }

  /** Makes later drains wait again, unless this has ended. */
  final synchronized void holdAgain() {
    if (!end.isDone() && released.isDone()) {
      released = new CompletableFuture<>();
    }
  }
}

package io.election.tasks.internal.calls;

import java.util.concurrent.CompletableFuture;

/** A call that has asked for a lock. Its answer leads, or has a {@link CallDenial}. */
public interface LockRequest extends AutoCloseable {

  /**
   * Waits for the answer.
   *
   * @throws IllegalStateException if an event loop would have to wait
   */
  GuardedCall await();

  /**
   * Returns the answer without blocking. Unless the result is complete at once, it completes in the
   * caller's context. A caller that gives up cancels it.
   */
  CompletableFuture<GuardedCall> later();

  /**
   * Returns whether a call that returns a future can {@link #await} the answer.
   *
   * @throws IllegalStateException if an earlier call of its transaction does not end in time
   */
  boolean staysOnThread();

  /** Lets the client forget the name once no call or transaction holds it or waits for it. */
  @Override
  void close();

  /** A request that is refused before it reaches a client. */
  record Refused(GuardedCall call) implements LockRequest {
    @Override
    public GuardedCall await() {
      return call;
    }

    @Override
    public CompletableFuture<GuardedCall> later() {
      return CompletableFuture.completedFuture(call);
    }

    @Override
    public boolean staysOnThread() {
      return true;
    }

    @Override
    public void close() {}
  }
}

package io.election.framework.calls.internal;

import io.election.tasks.internal.calls.GuardedCall;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The call of one subscription to a reactive result, which may have to wait for its name. Either
 * the subscription takes it, or a cancellation ends it. Safe for use by any thread.
 */
public final class SubscribedCall {
  private final CompletableFuture<GuardedCall> answer;
  private final AtomicBoolean isSettled = new AtomicBoolean();

  /**
   * Begins the call.
   *
   * @param around the call in the subscription's context, if there is one (rule J13)
   * @param context see {@link GuardedMethod#beginLater}
   */
  public SubscribedCall(
      GuardedMethod method, @Nullable GuardedCall around, @Nullable Object context)
      throws Exception {
    answer =
        around == null
            ? method.beginLater(context)
            : around.include(() -> method.beginLater(context));
  }

  /** Completes when the call may be taken. */
  public CompletableFuture<GuardedCall> answer() {
    return answer.copy();
  }

  /** Returns true if the subscription has to end the call, and false if it was cancelled. */
  public boolean take() {
    return !isSettled.getAndSet(true);
  }

  /** Returns the failure that the subscriber of a stopped call gets (rule O8). */
  public static CancellationException stopped(GuardedMethod method) {
    return new CancellationException(
        method.description() + " was stopped by an operator, or because it outlasted a drain");
  }

  /** Ends the call unless it was taken. */
  public void cancel() {
    if (take() && !answer.cancel(false) && !answer.isCompletedExceptionally()) {
      answer.join().end();
    }
  }
}

package io.election.framework.calls;

import io.election.tasks.GuardedCall;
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
   */
  public SubscribedCall(LeaderOnlyMethod method, @Nullable GuardedCall around) throws Exception {
    answer = around == null ? method.beginLater() : around.include(method::beginLater);
  }

  /** Completes when the call may be taken. */
  public CompletableFuture<GuardedCall> answer() {
    return answer.copy();
  }

  /** Returns true if the subscription has to end the call, and false if it was cancelled. */
  public boolean take() {
    return !isSettled.getAndSet(true);
  }

  /** Ends the call unless it was taken. */
  public void cancel() {
    if (take() && !answer.cancel(false) && !answer.isCompletedExceptionally()) {
      answer.join().end();
    }
  }
}

package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fenced call on its thread. Its fence covers the transactions of all inner calls (rule X3). */
public final class FencedCall {

  private static final ThreadLocal<@Nullable FencedCall> INNERMOST = new ThreadLocal<>();

  /** Causes may form a circle. */
  private static final int MOST_CAUSES = 32;

  private final @Nullable FencedCall outer = INNERMOST.get();
  private final Fence fence;
  private final TransactionHook hook;
  private boolean hadTransaction;

  FencedCall(Fence fence, TransactionHook hook) {
    this.fence = fence;
    this.hook = hook;
  }

  /** Puts the thread's transaction behind the fence of each call that the thread is in. */
  public static void enlistTransaction() {
    for (FencedCall call = INNERMOST.get(); call != null; call = call.outer) {
      call.hadTransaction |= call.hook.enlist(call.fence);
    }
  }

  @Nullable Object run(Callable<@Nullable Object> body) throws Exception {
    INNERMOST.set(this);
    try {
      enlistTransaction();
      return body.call();
    } catch (Exception failure) {
      // Each transaction manager wraps the refusal in other exceptions.
      throw Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
          .limit(MOST_CAUSES)
          .filter(NotLeaderException.class::isInstance)
          .map(Exception.class::cast)
          .findFirst()
          .orElse(failure);
    } finally {
      if (outer == null) {
        INNERMOST.remove();
      } else {
        INNERMOST.set(outer);
      }
    }
  }

  boolean hadTransaction() {
    return hadTransaction;
  }
}

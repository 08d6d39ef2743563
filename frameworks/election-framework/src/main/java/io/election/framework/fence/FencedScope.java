package io.election.framework.fence;

import io.election.api.thread.CallScope;
import java.util.function.BooleanSupplier;

/**
 * Stands in the {@link CallScope} of a fenced call. It fences the transactions of that thread, also
 * those of inner calls (rule X3).
 */
public final class FencedScope {
  private final BooleanSupplier enlist;
  private boolean hadTransaction;

  /**
   * Describes the fence of one call.
   *
   * @param enlist has the thread's transaction check the fence, and returns false if there is none
   */
  FencedScope(BooleanSupplier enlist) {
    this.enlist = enlist;
  }

  /** Puts the thread's transaction behind the fence of each call that the thread is in. */
  public static void enlistTransaction() {
    for (FencedScope scope : CallScope.all(FencedScope.class)) {
      scope.hadTransaction |= scope.enlist.getAsBoolean();
    }
  }

  /** Returns whether the fence has covered a transaction. */
  boolean hadTransaction() {
    return hadTransaction;
  }
}

package io.election.framework.fence;

import io.election.api.Fence;
import java.util.Optional;

/**
 * Connects fences to the transactions of a framework. The framework's layer also calls {@link
 * FencedScope#enlistTransaction} when a transaction has begun.
 */
public interface TransactionHook {

  /**
   * Has the thread's transaction check a fence once, just before it commits.
   *
   * @return false if the thread has no transaction, or a read-only one
   */
  boolean enlist(Fence fence);

  /** Returns the cause and the remedy if connections stay outside the thread's transaction. */
  default Optional<String> gap() {
    return Optional.empty();
  }
}

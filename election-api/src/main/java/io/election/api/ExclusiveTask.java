package io.election.api;

import org.jspecify.annotations.Nullable;

/**
 * A task for {@link Elections#callExclusively}.
 *
 * @param <T> its result
 * @param <E> its checked exception; the compiler infers an unchecked one if a lambda throws none
 */
@FunctionalInterface
public interface ExclusiveTask<T extends @Nullable Object, E extends Exception> {

  /** Does the work on the caller's thread, while this replica holds the lock. */
  T call() throws E;
}

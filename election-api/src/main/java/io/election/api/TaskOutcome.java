package io.election.api;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Carries the result or the failure of one {@link ExclusiveTask} through {@code runExclusively}.
 */
final class TaskOutcome<T extends @Nullable Object, E extends Exception> {
  private final ExclusiveTask<T, E> task;
  private @Nullable T result;
  private @Nullable Exception failure;

  /** The form in which the failure passes through a wrapper, which rolls back only if unchecked. */
  private @Nullable RuntimeException unchecked;

  TaskOutcome(ExclusiveTask<T, E> task) {
    this.task = task;
  }

  // The task has thrown an E or an unchecked exception, or has returned a T.
  @SuppressWarnings({"unchecked", "NullAway", "ReferenceEquality"})
  T get(String name, Predicate<Runnable> runExclusively) throws E {
    boolean hasRun = false;
    try {
      hasRun = runExclusively.test(this::run);
    } catch (RuntimeException thrown) {
      if (thrown != unchecked || thrown == failure) {
        throw thrown;
      }
      for (Throwable ofWrapper : thrown.getSuppressed()) {
        failure.addSuppressed(ofWrapper);
      }
    }
    // Also if a wrapper has swallowed it, since there is no result.
    if (failure != null) {
      throw (E) failure;
    } else if (!hasRun) {
      throw new NotLeaderException(
          "the exclusive task of " + name + " does not run: other work holds the lock",
          null,
          NotLeaderException.Reason.BUSY);
    }
    return result;
  }

  /** A wrapper may repeat it, and the last attempt counts. */
  private void run() {
    try {
      result = task.call();
      failure = null;
    } catch (Exception thrown) {
      failure = thrown;
      unchecked =
          thrown instanceof RuntimeException same ? same : new UndeclaredThrowableException(thrown);
      throw unchecked;
    }
  }
}

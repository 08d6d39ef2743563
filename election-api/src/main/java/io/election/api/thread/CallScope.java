package io.election.api.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Marks its thread as being inside a call, or on the way to one, until it is closed. Scopes nest.
 * It is no API.
 */
public final class CallScope implements AutoCloseable {

  private static final ThreadLocal<@Nullable CallScope> INNERMOST = new ThreadLocal<>();

  private final @Nullable CallScope outer = INNERMOST.get();
  private final Object call;
  private final boolean isEntered;

  private CallScope(Object call, boolean isEntered) {
    this.call = call;
    this.isEntered = isEntered;
  }

  /** Opens a scope, which the same thread has to close. */
  public static CallScope enter(Object call) {
    return open(new CallScope(call, true));
  }

  /** The same for a call that only {@link #innermost} finds, so that no other call is inside it. */
  public static CallScope show(Object call) {
    return open(new CallScope(call, false));
  }

  private static CallScope open(CallScope scope) {
    INNERMOST.set(scope);
    return scope;
  }

  /** Returns the innermost call of this type that the thread is in or is shown. */
  public static <T> Optional<T> innermost(Class<T> type) {
    for (CallScope scope = INNERMOST.get(); scope != null; scope = scope.outer) {
      if (type.isInstance(scope.call)) {
        return Optional.of(type.cast(scope.call));
      }
    }
    return Optional.empty();
  }

  /** Returns the calls of this type that the thread is in, the innermost first. */
  public static <T> List<T> all(Class<T> type) {
    List<T> calls = new ArrayList<>();
    for (CallScope scope = INNERMOST.get(); scope != null; scope = scope.outer) {
      if (scope.isEntered && type.isInstance(scope.call)) {
        calls.add(type.cast(scope.call));
      }
    }
    return calls;
  }

  @Override
  public void close() {
    if (outer == null) {
      INNERMOST.remove();
    } else {
      INNERMOST.set(outer);
    }
  }
}

package io.election.api.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
  private final int depth = depth() + 1;

  /** The nearest scope around it whose call has another class. */
  private final @Nullable CallScope otherKind;

  private CallScope(Object call, boolean isEntered) {
    this.call = call;
    this.isEntered = isEntered;
    this.otherKind =
        outer != null && outer.call.getClass().equals(call.getClass()) ? outer.otherKind : outer;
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
    return Optional.ofNullable(nearest(INNERMOST.get(), type)).map(scope -> type.cast(scope.call));
  }

  /** Returns the calls of this type that the thread is in, the innermost first. */
  public static <T> List<T> all(Class<T> type) {
    List<T> calls = new ArrayList<>();
    for (CallScope scope = nearest(INNERMOST.get(), type);
        scope != null;
        scope = nearest(scope.outer, type)) {
      if (scope.isEntered) {
        calls.add(type.cast(scope.call));
      }
    }
    return calls;
  }

  /** Returns the first of these that matches, and visits no further one. */
  public static <T> Optional<T> first(Class<T> type, Predicate<? super T> matches) {
    for (CallScope scope = nearest(INNERMOST.get(), type);
        scope != null;
        scope = nearest(scope.outer, type)) {
      if (scope.isEntered && matches.test(type.cast(scope.call))) {
        return Optional.of(type.cast(scope.call));
      }
    }
    return Optional.empty();
  }

  private static @Nullable CallScope nearest(@Nullable CallScope innermost, Class<?> type) {
    CallScope scope = innermost;
    while (scope != null && !type.isInstance(scope.call)) {
      scope = scope.otherKind;
    }
    return scope;
  }

  /** Returns the number of the thread's open scopes. */
  public static int depth() {
    CallScope scope = INNERMOST.get();
    return scope == null ? 0 : scope.depth;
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

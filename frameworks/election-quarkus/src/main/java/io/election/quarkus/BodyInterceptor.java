package io.election.quarkus;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.thread.CallScope;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/**
 * Lets the body of a guarded method find its {@link LeaderCall}, when an interceptor such as that
 * of {@code @WithTransaction} runs it later or on another thread. The invocation carries the call,
 * because all calls of a request share the context of Vert.x.
 *
 * <p>The body only sees the call. A guarded call that it makes and does not chain into its result
 * still waits for the lock, since it would otherwise overlap the result's work.
 */
@LeaderOnly
@Interceptor
@Priority(Integer.MAX_VALUE)
class BodyInterceptor {

  private static final String CALL = Passed.class.getName();

  /** Each subscription writes it, on any thread, which the map of an invocation does not allow. */
  private static final class Passed {
    volatile @Nullable LeaderCall call;
  }

  /** To be called once for each invocation, before {@link #passCall}. */
  static void prepare(InvocationContext context) {
    context.getContextData().put(CALL, new Passed());
  }

  /** Proceeds, and passes the call of this thread on to the body. */
  static @Nullable Object passCall(InvocationContext context) throws Exception {
    if (context.getContextData().get(CALL) instanceof Passed passed) {
      passed.call = LeaderCall.current();
    }
    return context.proceed();
  }

  @AroundInvoke
  @Nullable Object showCall(InvocationContext context) throws Exception {
    LeaderCall call =
        context.getContextData().get(CALL) instanceof Passed passed ? passed.call : null;
    if (call == null || CallScope.all(LeaderCall.class).contains(call)) {
      return context.proceed();
    }
    try (CallScope shown = CallScope.show(call)) {
      return context.proceed();
    }
  }
}

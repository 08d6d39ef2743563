package io.election.quarkus;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.election.api.thread.CallScope;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.quarkus.internal.BuildRules;
import io.election.tasks.internal.calls.CallNesting;
import io.election.tasks.internal.calls.GuardedCall;
import io.smallrye.mutiny.Uni;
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
 * <p>Such a body of a locked call {@linkplain CallNesting#beginBody is an inner call}, so that it
 * keeps the lock after a cancellation, and a stop can interrupt it (rule O7). A body that returns a
 * stage or {@link Uni} only sees the call. A guarded call that it makes and does not chain into its
 * result still waits for the lock, since it would otherwise overlap the result's work.
 */
@LeaderOnly
@Interceptor
@Priority(Integer.MAX_VALUE)
class BodyInterceptor {

  private static final String CALL = Passed.class.getName();

  /** Each subscription writes it, on any thread, which the map of an invocation does not allow. */
  private static final class Passed {
    final LeaderOnlyInterceptor guard;
    volatile @Nullable LeaderCall call;

    Passed(LeaderOnlyInterceptor guard) {
      this.guard = guard;
    }
  }

  /** To be called once for each invocation, before {@link #passCall}. */
  static void prepare(InvocationContext context, LeaderOnlyInterceptor guard) {
    context.getContextData().put(CALL, new Passed(guard));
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
    Passed passed = (Passed) context.getContextData().get(CALL);
    LeaderCall call = passed == null ? null : passed.call;
    if (passed == null || call == null) {
      return context.proceed();
    }
    boolean isInCall =
        CallScope.first(LeaderCall.class, entered -> entered.equals(call)).isPresent();
    if (!isInCall && call instanceof GuardedCall guarded && guarded.holdsName()) {
      return underLock(context, passed.guard.method(context), guarded);
    }
    return isInCall ? context.proceed() : seeing(call, context);
  }

  private static @Nullable Object seeing(LeaderCall call, InvocationContext context)
      throws Exception {
    try (CallScope shown = CallScope.show(call)) {
      return context.proceed();
    }
  }

  private static boolean hasLaterResult(InvocationContext context) {
    return BuildRules.GUARDED.covers(context.getMethod().getReturnType().getName());
  }

  private static boolean returnsUni(InvocationContext context) {
    return context.getMethod().getReturnType() == Uni.class;
  }

  private static @Nullable Object underLock(
      InvocationContext context, GuardedMethod method, GuardedCall call) throws Exception {
    GuardedCall body = CallNesting.beginBody(call);
    if (!body.leads()) {
      return returnsUni(context) ? refusedUni(body, method) : method.call(body, context::proceed);
    }
    return hasLaterResult(context)
        ? body.endOnReturn(() -> seeing(call, context))
        : method.call(body, () -> passCall(context));
  }

  private static Uni<?> refusedUni(GuardedCall body, GuardedMethod method) {
    NotLeaderException refusal = method.refusal(body).orElse(null);
    body.end(refusal);
    return refusal == null ? Uni.createFrom().nullItem() : Uni.createFrom().failure(refusal);
  }
}

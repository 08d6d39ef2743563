package io.election.quarkus;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.election.api.thread.CallScope;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.tasks.DirectCall;
import io.election.tasks.GuardedCall;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets the body of a guarded method find its {@link LeaderCall}, when an interceptor such as that
 * of {@code @WithTransaction} runs it later or on another thread. The invocation carries the call,
 * because all calls of a request share the context of Vert.x.
 *
 * <p>Fault Tolerance can answer the caller before the body has ended or even begun. So the body of
 * a call that holds a lock {@linkplain DirectCall#requestForBody has a call of its own}, which ends
 * when the body returns (rule O7).
 *
 * <p>A stage or {@link Uni} that the body returns keeps the lock only as long as its call does,
 * since a result that has timed out may never end. Such a body only sees the call. A guarded call
 * that it makes and does not chain into its result still waits for the lock, since it would
 * otherwise overlap the result's work.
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
    boolean isInCall = CallScope.all(LeaderCall.class).contains(call);
    // An interceptor on the caller's thread can still give up on the body's result.
    boolean mayOutlast =
        !isInCall || (hasLaterResult(context) && context.getInterceptorBindings().size() > 1);
    Callable<@Nullable Object> body = isInCall ? context::proceed : () -> seeing(call, context);
    if (mayOutlast && call instanceof GuardedCall guarded) {
      if (guarded.holdsName()) {
        return underLock(context, passed.guard.method(context), guarded);
      } else if (guarded.excludesNextRun() && hasLaterResult(context)) {
        return inRun(body, passed.guard.method(context), guarded);
      }
    }
    return body.call();
  }

  private static @Nullable Object seeing(LeaderCall call, InvocationContext context)
      throws Exception {
    try (CallScope shown = CallScope.show(call)) {
      return context.proceed();
    }
  }

  private static boolean hasLaterResult(InvocationContext context) {
    return QuarkusRules.LEADER_ONLY.covers(context.getMethod().getReturnType().getName());
  }

  private static boolean returnsUni(InvocationContext context) {
    return context.getMethod().getReturnType() == Uni.class;
  }

  /** A run of a lasting leader ends at a timeout, whether its body has returned or not. */
  private static @Nullable Object inRun(
      Callable<@Nullable Object> body, GuardedMethod method, GuardedCall call) throws Exception {
    OutlastingWork work = OutlastingWork.ofRun(call, method.description());
    return work.watchResult(work.watchBody(body));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The interceptors get the future.
  private static @Nullable Object underLock(
      InvocationContext context, GuardedMethod method, GuardedCall call) throws Exception {
    DirectCall asked = method.requestForBody(call);
    if (asked.mayAwait() || !hasLaterResult(context)) {
      return run(asked.await(), context, method, call);
    }
    // A cancellation must not reach this future, or nobody would end the body's call.
    CompletableFuture<@Nullable Object> result =
        asked
            .later()
            .thenApply(
                body -> {
                  try {
                    return run(body, context, method, call);
                  } catch (Exception failure) {
                    throw new CompletionException(failure);
                  }
                });
    return returnsUni(context)
        ? Uni.createFrom().completionStage(result.copy()).chain(work -> (Uni<?>) work)
        : result.thenCompose(work -> (CompletionStage<?>) work);
  }

  /** Runs the body in a call of its own, which ends when the body returns. */
  private static @Nullable Object run(
      GuardedCall body, InvocationContext context, GuardedMethod method, GuardedCall call)
      throws Exception {
    if (!body.leads()) {
      return returnsUni(context) ? refusedUni(body, method) : method.call(body, context::proceed);
    }
    OutlastingWork work = OutlastingWork.ofLock(call, method.description());
    if (hasLaterResult(context) && !call.isOver()) {
      return work.watchResult(body.endOnReturn(() -> seeing(call, context)));
    }
    // The call must not see the result, or it would last until a stage has ended.
    AtomicReference<@Nullable Object> result = new AtomicReference<>();
    method.call(
        body,
        () -> {
          result.set(hasLaterResult(context) ? context.proceed() : passCall(context));
          return null;
        });
    return work.watchResult(result.get());
  }

  private static Uni<?> refusedUni(GuardedCall body, GuardedMethod method) {
    NotLeaderException refusal = method.refusal(body).orElse(null);
    body.end(refusal);
    return refusal == null ? Uni.createFrom().nullItem() : Uni.createFrom().failure(refusal);
  }
}

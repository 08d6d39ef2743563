package io.election.quarkus;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.LockGuard;
import io.election.framework.calls.internal.SubscribedCall;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.jobs.UnrecordedCalls;
import io.election.quarkus.internal.ElectionBeans;
import io.election.tasks.internal.calls.GuardedCall;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.smallrye.mutiny.unchecked.Unchecked;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link LeaderOnly} methods from running where this node does not lead. The lease is checked
 * at the call; for a method that returns a {@link Uni} at each subscription, since only then work
 * begins.
 *
 * <p>It stands outside transactions, request contexts, fault tolerance and metrics: a call that is
 * skipped begins no transaction and is no failure to retry.
 */
@LeaderOnly
@Interceptor
@Priority(LeaderOnlyInterceptor.OUTSIDE_TRANSACTIONS)
class LeaderOnlyInterceptor {

  /** Security comes earlier, at 0; request contexts come at 100 and transactions at 200. */
  static final int OUTSIDE_TRANSACTIONS = Interceptor.Priority.PLATFORM_BEFORE + 50;

  /** The key of the outer call in the context of its subscription, which outlasts the thread. */
  private static final String RUN = "io.election.run";

  private final ElectionBeans beans;

  LeaderOnlyInterceptor(ElectionBeans beans) {
    this.beans = beans;
  }

  @AroundInvoke
  @Nullable Object call(InvocationContext context) throws Exception {
    UnrecordedCalls.noteInQuarkus(
        context.getMethod(),
        () -> method(context) instanceof LockGuard lock && (lock.hasKey() || lock.claimsFiring()));
    BodyInterceptor.prepare(context, this);
    return guarded(context, () -> BodyInterceptor.passCall(context));
  }

  /** Runs {@code rest} as a call. For a {@link Uni}, each subscription is a call. */
  @Nullable Object guarded(InvocationContext context, Callable<@Nullable Object> rest)
      throws Exception {
    return context.getMethod().getReturnType() == Uni.class
        ? Uni.createFrom()
            .context(Unchecked.function(shared -> whenSubscribed(context, rest, shared)))
        : method(context).call(context.getParameters(), rest);
  }

  private Uni<?> whenSubscribed(
      InvocationContext context, Callable<@Nullable Object> rest, Context shared) throws Exception {
    GuardedMethod method = method(context);
    GuardedCall run = (GuardedCall) ContextEntries.get(shared, RUN);
    SubscribedCall pending = new SubscribedCall(method, run, shared);
    return Uni.createFrom()
        .completionStage(pending.answer())
        .onItem()
        .transformToUni(
            call ->
                pending.take()
                    ? follow(begun(context, rest, method, call), method, call, shared)
                    : Uni.createFrom().nullItem())
        .onCancellation()
        .invoke(pending::cancel);
  }

  private Uni<?> follow(Uni<?> work, GuardedMethod method, GuardedCall call, Context shared) {
    if (!call.leads()) {
      call.end();
      return work;
    } else if (!call.holdsName() && ContextEntries.get(shared, RUN) == null) {
      ContextEntries.put(shared, RUN, call);
      call.onEnd(() -> ContextEntries.delete(shared, RUN));
    }
    return Uni.createFrom()
        .emitter(
            Unchecked.consumer(
                (UniEmitter<? super Object> result) ->
                    subscribe(work, method, call, shared, result)))
        .onFailure()
        .invoke(failure -> call.end(failure));
  }

  /** Ends the call before the subscriber hears of the work's end (rule O7). */
  @SuppressWarnings("FutureReturnValueIgnored") // The emitter takes each outcome.
  private void subscribe(
      Uni<?> work,
      GuardedMethod method,
      GuardedCall call,
      Context shared,
      UniEmitter<? super Object> result)
      throws Exception {
    InnerContext own = call.holdsName() ? new InnerContext(shared, RUN, call) : null;
    CompletableFuture<?> outcome =
        own == null
            ? work.subscribeAsCompletionStage(shared)
            : call.include(() -> work.subscribeAsCompletionStage(own.context));
    AtomicBoolean isOver = new AtomicBoolean();
    BiConsumer<@Nullable Object, @Nullable Throwable> end =
        (item, failure) -> {
          if (!isOver.getAndSet(true)) {
            outcome.cancel(false);
            Optional.ofNullable(own).ifPresent(InnerContext::close);
            call.finish(failure)
                .thenRun(
                    failure == null ? () -> result.complete(item) : () -> result.fail(failure));
          }
        };
    outcome.whenComplete(end);
    call.stops().onStop(() -> end.accept(null, SubscribedCall.stopped(method)));
    result.onTermination(
        () -> {
          if (!isOver.getAndSet(true)) {
            outcome.cancel(false);
            if (own == null) {
              call.end();
            } else {
              // A worker may go on after the cancellation, and the lock has to cover it.
              own.close();
              call.stops().bySubscriber(beans.runtime().cancelledCallTime());
            }
          }
        });
  }

  private static Uni<?> begun(
      InvocationContext context,
      Callable<@Nullable Object> rest,
      GuardedMethod method,
      GuardedCall call) {
    if (!call.leads()) {
      return method
          .refusal(call)
          .map(Uni.createFrom()::failure)
          .orElseGet(Uni.createFrom()::nullItem);
    }
    try {
      return call.<Uni<?>, Exception>proceed(
          () -> {
            if (method instanceof LockGuard && !call.isInner()) {
              ReactiveSessions.refuseTransaction(method.description());
            }
            return Objects.requireNonNull(
                (Uni<?>) rest.call(), () -> context.getMethod() + " returned no Uni");
          });
    } catch (Throwable failure) {
      // Whatever goes wrong, the call has to come to its end.
      return Uni.createFrom().failure(failure);
    }
  }

  GuardedMethod method(InvocationContext context) {
    GuardAnnotation guard =
        GuardAnnotation.of(context.getInterceptorBinding(Exclusive.class))
            .or(() -> GuardAnnotation.of(context.getInterceptorBinding(LeaderOnly.class)))
            .orElseThrow();
    return beans.guard(context.getTarget(), context.getMethod(), guard);
  }
}

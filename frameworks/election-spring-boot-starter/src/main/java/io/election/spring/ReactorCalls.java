package io.election.spring;

import io.election.framework.calls.LeaderOnlyMethod;
import io.election.framework.calls.SubscribedCall;
import io.election.tasks.GuardedCall;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;
import reactor.util.context.ContextView;

/**
 * Checks the lease at each subscription, since Spring calls a reactive {@code @Scheduled} method
 * only once. The call lasts until the publisher completes or fails. Only an application with
 * Reactor loads this class, so its signatures name no type of Reactor.
 *
 * <p>A cancelled publisher never signals its end, although its work may go on, such as a blocking
 * call on another thread. Such a call therefore lasts for the drain timeout after the cancellation.
 */
final class ReactorCalls {

  private ReactorCalls() {}

  static Object mono(
      LeaderOnlyMethod guard, Duration drainTimeout, Callable<@Nullable Object> body) {
    return Mono.fromDirect(guarded(true, guard, drainTimeout, body));
  }

  static Object flux(
      LeaderOnlyMethod guard, Duration drainTimeout, Callable<@Nullable Object> body) {
    return guarded(false, guard, drainTimeout, body);
  }

  private static Flux<?> guarded(
      boolean isMono,
      LeaderOnlyMethod guard,
      Duration drainTimeout,
      Callable<@Nullable Object> body) {
    return Flux.deferContextual(
        context -> {
          SubscribedCall pending = begin(guard, context);
          return Mono.fromFuture(pending.answer())
              .flatMapMany(
                  call ->
                      !pending.take()
                          ? Flux.empty()
                          : follow(begun(guard, call, body), isMono, call, drainTimeout)
                              .contextWrite(
                                  inner ->
                                      inner.hasKey(GuardedCall.class)
                                          ? inner
                                          : inner.put(GuardedCall.class, call)))
              .doOnCancel(pending::cancel);
        });
  }

  /** Makes the scheduler's subscriptions runs. Only the scheduler's own thread gets a claimer. */
  static @Nullable Object firings(
      @Nullable Object result,
      LeaderOnlyMethod guard,
      Duration drainTimeout,
      Supplier<FiringAdvice.@Nullable Claimer> offered) {
    if (!(result instanceof Publisher<?> work)) {
      return result;
    }
    Flux<?> runs =
        Flux.defer(
            () -> {
              FiringAdvice.Claimer claimer = offered.get();
              GuardedCall run = claimer == null ? null : claimer.claim(guard).orElse(null);
              if (run == null) {
                return claimer == null ? Flux.<Object>from(work) : Flux.empty();
              }
              return follow(work, work instanceof Mono, run, drainTimeout)
                  .contextWrite(context -> context.put(GuardedCall.class, run));
            });
    return work instanceof Mono ? Mono.fromDirect(runs) : runs;
  }

  /**
   * J13: a guarded publisher inside a call is a part of it, on whatever thread it is subscribed.
   */
  private static SubscribedCall begin(LeaderOnlyMethod guard, ContextView context) {
    try {
      return new SubscribedCall(guard, context.getOrDefault(GuardedCall.class, null));
    } catch (Exception failure) {
      throw Exceptions.propagate(failure);
    }
  }

  private static Flux<Object> follow(
      Publisher<?> work, boolean isMono, GuardedCall call, Duration drainTimeout) {
    // A subscriber may cancel after a Mono's value, when the work has ended.
    Flux<Object> signals = Flux.from(work);
    return (isMono ? signals.doOnNext(value -> call.end()) : signals)
        .doOnError(call::fail)
        .doFinally(signal -> end(call, signal, drainTimeout));
  }

  private static void end(GuardedCall call, SignalType signal, Duration drainTimeout) {
    if (signal == SignalType.CANCEL && call.leads()) {
      call.endAfter(drainTimeout);
    } else {
      call.end();
    }
  }

  private static Publisher<?> begun(
      LeaderOnlyMethod guard, GuardedCall call, Callable<@Nullable Object> body) {
    if (!call.leads()) {
      return guard.refusal(call).map(Mono::error).orElseGet(Mono::empty);
    }
    try {
      return (Publisher<?>) Objects.requireNonNull(call.proceed(body), "the method returned null");
    } catch (Exception | Error failure) {
      return Mono.error(failure);
    }
  }
}

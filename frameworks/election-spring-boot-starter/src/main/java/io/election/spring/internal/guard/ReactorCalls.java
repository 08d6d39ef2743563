package io.election.spring.internal.guard;

import io.election.api.Registration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.SubscribedCall;
import io.election.spring.internal.transactions.ReactiveTransaction;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Checks the lease at each subscription, since Spring calls a reactive {@code @Scheduled} method
 * only once. The call lasts until the publisher completes or fails. Only an application with
 * Reactor loads this class, so its signatures name no type of Reactor.
 *
 * <p>A cancelled publisher never signals its end, although its work may go on, such as a blocking
 * call on another thread. Such a call therefore lasts for a while after the cancellation (rule
 * O12).
 */
final class ReactorCalls {

  /** Stands in the context of each request of WebFlux. */
  static final String REQUEST = "io.election.request";

  private ReactorCalls() {}

  static Object mono(
      GuardedMethod guard, Duration cancelledCallTime, Callable<@Nullable Object> body) {
    return Mono.fromDirect(guarded(true, guard, cancelledCallTime, body));
  }

  static Object flux(
      GuardedMethod guard, Duration cancelledCallTime, Callable<@Nullable Object> body) {
    return guarded(false, guard, cancelledCallTime, body);
  }

  private static Flux<?> guarded(
      boolean isMono,
      GuardedMethod method,
      Duration cancelledCallTime,
      Callable<@Nullable Object> body) {
    return Flux.deferContextual(
        context -> {
          GuardedMethod guard = method.withRequests(() -> context.hasKey(REQUEST));
          SubscribedCall pending = begin(guard, context);
          return Mono.fromFuture(pending.answer())
              .flatMapMany(
                  call ->
                      !pending.take()
                          ? Flux.empty()
                          : follow(
                              begun(guard, call, body), isMono, guard, call, cancelledCallTime))
              // After the cancellation has reached the source, which would otherwise report an
              // error.
              .doFinally(signal -> pending.cancel());
        });
  }

  /** Makes the scheduler's subscriptions runs. Only the scheduler's own thread gets a claimer. */
  static @Nullable Object firings(
      @Nullable Object result,
      GuardedMethod guard,
      Duration cancelledCallTime,
      Supplier<FiringAdvice.@Nullable Claimer> offered) {
    if (!(result instanceof Publisher<?> work)) {
      return result;
    }
    Flux<?> runs =
        Flux.deferContextual(
            context -> {
              FiringAdvice.Claimer claimer = offered.get();
              GuardedCall run = claimer == null ? null : claimer.claim(guard).orElse(null);
              if (run == null) {
                return claimer == null ? Flux.<Object>from(work) : Flux.empty();
              }
              Object observed = context.getOrDefault(RunObservations.REACTOR_KEY, null);
              return GuardedCalls.start(
                  Optional.of(run),
                  () -> {
                    RunObservations.name(run, observed);
                    return follow(work, work instanceof Mono, guard, run, cancelledCallTime);
                  });
            });
    return work instanceof Mono ? Mono.fromDirect(runs) : runs;
  }

  /**
   * J13: a guarded publisher inside a call is a part of it, on whatever thread it is subscribed.
   */
  private static SubscribedCall begin(GuardedMethod guard, ContextView context) {
    try (Registration shown = ReactiveTransaction.show(context)) {
      return new SubscribedCall(guard, context.getOrDefault(GuardedCall.class, null), null);
    } catch (Exception failure) {
      throw Exceptions.propagate(failure);
    }
  }

  /** Ends the call before the subscriber hears of the work's end (rule O7). */
  private static Flux<Object> follow(
      Publisher<?> work,
      boolean isMono,
      GuardedMethod guard,
      GuardedCall call,
      Duration cancelledCallTime) {
    if (!call.leads()) {
      call.end();
      return Flux.from(work);
    }
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    call.stops().onStop(() -> stopped.complete(true));
    Flux<Object> signals =
        FatalErrors.failing(
            stopped, isMono && call.holdsName() ? inside(call, work) : Flux.from(work));
    // A Mono's work has ended with its value, after which a subscriber may cancel.
    AtomicBoolean hasValue = new AtomicBoolean();
    Function<Object, Mono<Object>> endWithValue =
        value -> {
          hasValue.set(true);
          return finish(call, null).thenReturn(value);
        };
    return (isMono ? signals.concatMap(endWithValue) : signals)
        .takeUntilOther(Mono.fromFuture(stopped.copy()))
        .concatWith(
            Mono.defer(
                () ->
                    stopped.isDone() && !hasValue.get()
                        ? Mono.error(SubscribedCall.stopped(guard))
                        : Mono.empty()))
        .onErrorResume(failure -> finish(call, failure).then(Mono.error(failure)))
        .concatWith(Mono.defer(() -> finish(call, null).then(Mono.empty())))
        .doOnCancel(() -> call.stops().bySubscriber(cancelledCallTime))
        .contextWrite(context -> context.put(GuardedCall.class, call));
  }

  private static Mono<Void> finish(GuardedCall call, @Nullable Throwable failure) {
    return Mono.fromFuture(call.finish(failure));
  }

  /**
   * The code that a subscription runs on its own thread is the holder's, like the method's body.
   */
  private static Flux<Object> inside(GuardedCall call, Publisher<?> work) {
    return new Flux<>() {
      @Override
      public void subscribe(CoreSubscriber<? super Object> subscriber) {
        call.run(() -> work.subscribe(subscriber));
      }
    };
  }

  private static Publisher<?> begun(
      GuardedMethod guard, GuardedCall call, Callable<@Nullable Object> body) {
    if (!call.leads()) {
      return guard.refusal(call).map(Mono::error).orElseGet(Mono::empty);
    }
    try {
      return (Publisher<?>)
          Objects.requireNonNull(call.proceed(body::call), "the method returned null");
    } catch (Exception | Error failure) {
      return Mono.error(failure);
    }
  }
}

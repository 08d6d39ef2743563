package io.election.spring;

import io.election.framework.calls.LeaderOnlyMethod;
import io.election.tasks.GuardedCall;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;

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
    return Mono.defer(
        () -> {
          GuardedCall call = guard.begin();
          // A subscriber may cancel after the value, when the work has ended.
          return Mono.from(begun(guard, call, body))
              .doOnNext(value -> call.end())
              .doFinally(signal -> end(call, signal, drainTimeout));
        });
  }

  static Object flux(
      LeaderOnlyMethod guard, Duration drainTimeout, Callable<@Nullable Object> body) {
    return Flux.defer(
        () -> {
          GuardedCall call = guard.begin();
          return Flux.from(begun(guard, call, body))
              .doFinally(signal -> end(call, signal, drainTimeout));
        });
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
      return guard.refusal().map(Mono::error).orElseGet(Mono::empty);
    }
    try {
      return (Publisher<?>) Objects.requireNonNull(call.proceed(body), "the method returned null");
    } catch (Exception | Error failure) {
      return Mono.error(failure);
    }
  }
}

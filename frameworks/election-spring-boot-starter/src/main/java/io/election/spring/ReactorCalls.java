package io.election.spring;

import io.election.framework.calls.LeaderOnlyMethod;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Checks the lease at each subscription, since Spring calls a reactive {@code @Scheduled} method
 * only once. The call lasts until the subscription ends. Only an application with Reactor loads
 * this class, so its signatures name no type of Reactor.
 */
final class ReactorCalls {

  private ReactorCalls() {}

  static Object mono(LeaderOnlyMethod guard, Callable<@Nullable Object> body) {
    return Mono.defer(
        () -> {
          LeaderOnlyMethod.Call call = guard.begin();
          return Mono.from(begun(call, body)).doFinally(signal -> call.end());
        });
  }

  static Object flux(LeaderOnlyMethod guard, Callable<@Nullable Object> body) {
    return Flux.defer(
        () -> {
          LeaderOnlyMethod.Call call = guard.begin();
          return Flux.from(begun(call, body)).doFinally(signal -> call.end());
        });
  }

  private static Publisher<?> begun(LeaderOnlyMethod.Call call, Callable<@Nullable Object> body) {
    if (!call.leads()) {
      return call.refusal().map(Mono::error).orElseGet(Mono::empty);
    }
    try {
      return (Publisher<?>) Objects.requireNonNull(call.proceed(body), "the method returned null");
    } catch (Exception | Error failure) {
      return Mono.error(failure);
    }
  }
}

package io.election.transport.rest.client;

import io.election.api.transport.PeerResponse;
import io.election.api.transport.TransportSettings;
import io.netty.channel.ConnectTimeoutException;
import io.smallrye.faulttolerance.api.CircuitBreakerState;
import io.smallrye.faulttolerance.api.TypedGuard;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import jakarta.enterprise.util.TypeLiteral;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;

/**
 * Deadline, circuit breaker and spacing of one kind of call to one peer. There is no retry: the
 * next round is the retry. Any answer of the peer, a refusal too, is a success to the breaker.
 *
 * <p>A breaker must not keep a peer that came back unheard (rule M2), and it would in two ways:
 *
 * <ul>
 *   <li>While open. So it is open for half the configured heartbeat interval: of two such rounds in
 *       a row it can hold back one at most.
 *   <li>While half-open, for it then lets one call try and holds back all others, and against a
 *       silent peer that one hangs for the whole timeout. So what it holds back then is sent beside
 *       it.
 * </ul>
 *
 * <p>{@link OutageBreaker} holds back more heartbeats once the peer has been down for some time.
 */
final class CallGuard {

  private static final int FAILURES_TO_OPEN = 3;

  private final TypedGuard<Uni<PeerResponse>> guard;
  private final CallSpacing spacing;
  private final long timeoutNanos;
  private volatile CircuitBreakerState breaker = CircuitBreakerState.CLOSED;

  CallGuard(String description, TransportSettings settings) {
    spacing = new CallSpacing(System::nanoTime, settings.rpcTimeout());
    timeoutNanos = settings.rpcTimeout().toNanos();
    guard =
        TypedGuard.create(new TypeLiteral<Uni<PeerResponse>>() {})
            .withDescription(description)
            .withThreadOffload(false)
            .withTimeout()
            .duration(milliseconds(settings.rpcTimeout()), ChronoUnit.MILLIS)
            .done()
            .withCircuitBreaker()
            .requestVolumeThreshold(FAILURES_TO_OPEN)
            .failureRatio(1)
            .successThreshold(1)
            .delay(milliseconds(settings.heartbeatInterval().dividedBy(2)), ChronoUnit.MILLIS)
            .onStateChange(state -> breaker = state)
            .done()
            .build();
  }

  /**
   * The timeout of the guard fires on a worker, and a host application may keep all of those busy.
   * So the result has a deadline of its own.
   *
   * @param call is given the result, and gives up its request when that has failed
   */
  CompletionStage<PeerResponse> call(Function<CompletionStage<?>, Uni<PeerResponse>> call) {
    if (!spacing.begin()) {
      return CompletableFuture.failedStage(
          new RejectedExecutionException("earlier calls still wait"));
    }
    CompletableFuture<PeerResponse> result = new CompletableFuture<>();
    Uni.createFrom()
        .deferred(() -> guarded(() -> call.apply(result)))
        .subscribe()
        .with(result::complete, result::completeExceptionally);
    return result
        .orTimeout(timeoutNanos, TimeUnit.NANOSECONDS)
        .whenComplete((response, failure) -> spacing.end());
  }

  private Uni<PeerResponse> guarded(Supplier<Uni<PeerResponse>> call) {
    return guard
        .get(call)
        .onFailure(CircuitBreakerOpenException.class)
        .recoverWithUni(
            heldBack ->
                breaker == CircuitBreakerState.HALF_OPEN
                    ? call.get()
                    : Uni.createFrom().failure(heldBack))
        .onFailure()
        .transform(CallGuard::inTermsOfTheCaller);
  }

  /** Callers know no fault tolerance and no Netty; see {@code PeerTransport.send}. */
  private static Throwable inTermsOfTheCaller(Throwable failure) {
    if (failure instanceof CircuitBreakerOpenException) {
      return new RejectedExecutionException(failure.getMessage(), failure);
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectionPoolTooBusyException) {
        return new RejectedExecutionException(
            "no connection of the pool is free, since earlier calls hang", failure);
      }
      if (cause instanceof org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException
          || cause instanceof ConnectTimeoutException) {
        return new TimeoutException(cause.getMessage());
      }
    }
    return failure;
  }

  private static long milliseconds(Duration duration) {
    return Math.max(1, duration.toMillis());
  }
}

package io.election.transport.rest.client;

import io.election.api.transport.CallFailure;
import io.election.api.transport.PeerResponse;
import io.smallrye.faulttolerance.api.CircuitBreakerState;
import io.smallrye.faulttolerance.api.TypedGuard;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.util.TypeLiteral;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.jspecify.annotations.Nullable;

/**
 * The circuit breaker for heartbeats to a peer that has refused every connection for some time.
 *
 * <p>The breaker of {@link CallGuard} opens after any failures, so it must close again before the
 * next heartbeat. This one stays open across a heartbeat. Unless the user has set a longer delay,
 * it never holds back two in a row (rule M2). Thread-safe.
 */
final class OutageBreaker {

  private final TypedGuard<Uni<PeerResponse>> guard;
  private final LongSupplier nanoTime;
  private final long thresholdNanos;
  private final boolean hasLongerDelay;
  private volatile CircuitBreakerState state = CircuitBreakerState.CLOSED;

  /** The address that has refused every connection since {@link #refusedSinceNanos}, if any. */
  private @Nullable String refusing;

  private long refusedSinceNanos;
  private boolean isOutage;
  private boolean wasHeldBack;

  OutageBreaker(
      String description,
      OutageSettings settings,
      Duration heartbeatInterval,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    thresholdNanos = settings.threshold().toNanos();
    // The breaker then closes midway between two heartbeats.
    Duration shortestDelay = heartbeatInterval.plus(heartbeatInterval.dividedBy(2));
    hasLongerDelay = settings.delay().compareTo(shortestDelay) > 0;
    Duration delay = hasLongerDelay ? settings.delay() : shortestDelay;
    guard =
        TypedGuard.create(new TypeLiteral<Uni<PeerResponse>>() {})
            .withDescription(description)
            .withThreadOffload(false)
            .withCircuitBreaker()
            .when(failure -> isOutage())
            .requestVolumeThreshold(1)
            .failureRatio(1)
            .successThreshold(1)
            .delay(Math.max(1, delay.toMillis()), ChronoUnit.MILLIS)
            .onStateChange(changed -> state = changed)
            .done()
            .build();
  }

  /** Sends a heartbeat to this address of the peer, or fails without sending it. */
  CompletionStage<PeerResponse> call(
      String address, Supplier<CompletionStage<PeerResponse>> heartbeat) {
    if (!isOutage() && state == CircuitBreakerState.CLOSED) {
      return send(address, heartbeat);
    }
    Uni<PeerResponse> sending = Uni.createFrom().completionStage(() -> send(address, heartbeat));
    return guard
        .get(() -> sending)
        .onFailure(CircuitBreakerOpenException.class)
        .recoverWithUni(
            open ->
                holdsBack()
                    ? Uni.createFrom()
                        .failure(new RejectedExecutionException(open.getMessage(), open))
                    : sending)
        .subscribeAsCompletionStage();
  }

  private CompletionStage<PeerResponse> send(
      String address, Supplier<CompletionStage<PeerResponse>> heartbeat) {
    synchronized (this) {
      wasHeldBack = false;
    }
    return heartbeat.get().whenComplete((response, failure) -> heartbeatEnded(address, failure));
  }

  /** While the breaker is half-open, its trial call may hang, so later ones are sent beside it. */
  private synchronized boolean holdsBack() {
    wasHeldBack = isOutage && state == CircuitBreakerState.OPEN && (hasLongerDelay || !wasHeldBack);
    return wasHeldBack;
  }

  private synchronized void heartbeatEnded(String address, @Nullable Throwable failure) {
    CallFailure cause = failure == null ? null : CallFailure.of(failure);
    if (cause == CallFailure.NOT_SENT) {
      wasHeldBack = true;
    } else if (cause != CallFailure.CONNECTION_REFUSED) {
      endOutage();
    } else {
      long nowNanos = nanoTime.getAsLong();
      // A peer with two addresses is called at each in turn, so it already waits one more round.
      if (!address.equals(refusing)) {
        refusing = address;
        refusedSinceNanos = nowNanos;
      }
      isOutage = nowNanos - refusedSinceNanos >= thresholdNanos;
    }
  }

  /** Lets all heartbeats pass again. A peer that has just voted needs the next one at once. */
  synchronized void endOutage() {
    refusing = null;
    isOutage = false;
  }

  private synchronized boolean isOutage() {
    return isOutage;
  }
}

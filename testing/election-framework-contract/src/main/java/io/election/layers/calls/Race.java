package io.election.layers.calls;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a body on another thread begins before or after its call returns. A test's
 * executor or interceptors call {@link #holdBody} and {@link #holdCall}.
 */
public final class Race {

  /** The outcome that a race is forced to have. */
  public enum Order {
    BODY_FIRST,
    RETURN_FIRST,
    UNFORCED
  }

  private final Order order;
  private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
  private final CompletableFuture<Boolean> returned = new CompletableFuture<>();

  /** Prepares the race of one call. */
  public Race(Order order) {
    this.order = order;
  }

  /** To be called on the body's thread, before the body asks for its lock. */
  public void holdBody() {
    if (order == Order.RETURN_FIRST) {
      patiently(returned).join();
    }
  }

  /** To be called inside the call, after it has handed the body to its thread. */
  public void holdCall() {
    if (order == Order.BODY_FIRST) {
      begun().join();
    }
  }

  /** Notes that the body has begun. */
  public void bodyBegins() {
    begun.complete(true);
  }

  /** Notes that the call has returned. */
  public void callReturns() {
    returned.complete(true);
  }

  /** Completes when the body has begun. */
  public CompletableFuture<?> begun() {
    return patiently(begun);
  }

  /** Completes when the call has returned. */
  CompletableFuture<?> returned() {
    return patiently(returned);
  }

  private static CompletableFuture<?> patiently(CompletableFuture<?> event) {
    return event.copy().orTimeout(1, TimeUnit.MINUTES);
  }
}

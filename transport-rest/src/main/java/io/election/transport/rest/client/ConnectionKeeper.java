package io.election.transport.rest.client;

import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.Cancellable;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to a peer open with calls that change nothing. A follower would otherwise
 * connect, and load the classes for it, when its leader has just died. Thread-safe.
 */
final class ConnectionKeeper {

  /** Sooner than an unused connection is closed. */
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  private static final Duration LONGEST_RETRY_PAUSE = Duration.ofSeconds(5);

  private final Supplier<CompletionStage<?>> call;
  private final Duration firstRetryPause;
  private @Nullable Cancellable calls;

  ConnectionKeeper(Supplier<CompletionStage<?>> call, Duration firstRetryPause) {
    this.call = call;
    this.firstRetryPause = firstRetryPause;
  }

  /** Returns at once, since a worker thread makes the calls. Starting twice does no harm. */
  synchronized void start() {
    if (calls == null) {
      calls =
          Uni.createFrom()
              .completionStage(call::get)
              .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
              .onFailure()
              .retry()
              .withBackOff(firstRetryPause, LONGEST_RETRY_PAUSE)
              .indefinitely()
              .repeat()
              .withDelay(INTERVAL)
              .indefinitely()
              .subscribe()
              .with(answer -> {}, failure -> {});
    }
  }

  synchronized void stop() {
    if (calls != null) {
      calls.cancel();
      calls = null;
    }
  }
}

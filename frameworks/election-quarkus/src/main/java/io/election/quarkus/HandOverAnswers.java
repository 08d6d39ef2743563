package io.election.quarkus;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The HTTP requests for a hand-over that have no answer yet. One that shares its drain with a stop
 * (rule R2) gets its result at the same instant as the stop, which would close the port under it.
 */
@Singleton
class HandOverAnswers {

  /** The result is known by then, and only has to be written. */
  private static final long MOST_SECONDS = 1;

  private final Set<CompletableFuture<Boolean>> open = ConcurrentHashMap.newKeySet();

  void install(@Observes Router router) {
    // Before Quarkus REST, whose routes have positive orders.
    router.route().order(-1).handler(this::watch);
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Each future is equal only to itself.
  private void watch(RoutingContext request) {
    String path = request.request().path();
    if (path.endsWith("/election/transfer") || path.endsWith("/election/resign")) {
      CompletableFuture<Boolean> answered = new CompletableFuture<>();
      open.add(answered);
      request.addEndHandler(
          end -> {
            open.remove(answered);
            answered.complete(true);
          });
    }
    request.next();
  }

  /** Completes when the requests that are open now have been answered. */
  CompletableFuture<Void> answered() {
    return CompletableFuture.allOf(open.toArray(CompletableFuture[]::new));
  }

  /** Waits for that, but not for long. */
  void await() {
    answered().completeOnTimeout(null, MOST_SECONDS, TimeUnit.SECONDS).join();
  }
}

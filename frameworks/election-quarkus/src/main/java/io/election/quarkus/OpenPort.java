package io.election.quarkus;

import io.quarkus.vertx.http.HttpServerStart;
import io.quarkus.vertx.http.HttpsServerStart;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Singleton;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tells when peers can reach this node. Quarkus opens its port after the observers of the start
 * have run, and a node cannot listen for a cluster before that (rule B1).
 */
@Singleton
class OpenPort {
  /** An application may open no port at all, or wait for its leadership while it starts. */
  private static final long MOST_SECONDS = 20;

  private static final long MOST_MILLIS_OF_A_REQUEST = 8_000;

  private final CompletableFuture<Boolean> open = new CompletableFuture<>();

  void opened(@ObservesAsync HttpServerStart server) {
    open.complete(true);
  }

  void openedWithTls(@ObservesAsync HttpsServerStart server) {
    open.complete(true);
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  void whenOpen(Runnable action) {
    open.completeOnTimeout(false, MOST_SECONDS, TimeUnit.SECONDS)
        .thenRun(
            () ->
                CompletableFuture.delayedExecutor(firstRequestMillis(), TimeUnit.MILLISECONDS)
                    .execute(action));
  }

  /**
   * The first request loads classes. On a busy machine that takes seconds, about a tenth of the
   * time of the start; this allows twice as much.
   */
  private static long firstRequestMillis() {
    return Math.min(ManagementFactory.getRuntimeMXBean().getUptime() / 5, MOST_MILLIS_OF_A_REQUEST);
  }
}

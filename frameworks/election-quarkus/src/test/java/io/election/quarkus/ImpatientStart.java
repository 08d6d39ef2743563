package io.election.quarkus;

import io.election.api.Election;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Waits for leadership before the application has started. */
@Singleton
class ImpatientStart {

  @Nullable String refusal;

  void await(@Observes StartupEvent event, Election election) throws InterruptedException {
    try {
      election.awaitLeadership(Duration.ofMillis(1));
    } catch (IllegalStateException refused) {
      refusal = refused.getMessage();
    }
  }
}

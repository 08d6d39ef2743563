package io.election.node;

import io.election.http.connections.AcceptPause;
import io.quarkus.tls.CertificateUpdatedEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Singleton;

/** Puts an {@link AcceptPause} around the observer with which Quarkus updates its servers. */
@Singleton
class RenewalPause {

  void begin(
      @Observes @Priority(ObserverMethod.DEFAULT_PRIORITY - 1) CertificateUpdatedEvent event) {
    AcceptPause.begin();
  }

  void end(@Observes @Priority(ObserverMethod.DEFAULT_PRIORITY + 1) CertificateUpdatedEvent event) {
    AcceptPause.end();
  }
}

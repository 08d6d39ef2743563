package io.election.node;

import io.election.api.ElectionMonitor;
import io.election.api.Role;
import io.election.http.connections.BoundedTransport;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;

/** Tells the queue of TLS handshakes whether this node leads (rule N31). */
@Singleton
class HandshakeRole {

  void start(
      @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent startup,
      ElectionMonitor monitor) {
    BoundedTransport.setLeaderCheck(() -> monitor.status().role() == Role.LEADER);
  }

  /** The server outlives the beans. */
  void stop(@Observes ShutdownEvent shutdown) {
    BoundedTransport.setLeaderCheck(() -> true);
  }
}

package io.election.transport.rest.client;

import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import io.smallrye.common.annotation.Identifier;
import jakarta.inject.Singleton;

/** {@code election.transport=stream} in Quarkus, where the HTTP server owns the member's port. */
@Singleton
// With a qualifier, an injection point of the plain type keeps getting the REST factory.
@Identifier("stream")
class SharedPortStreamFactory implements PeerTransportFactory {

  private final RestPeerTransportFactory rest;

  SharedPortStreamFactory(RestPeerTransportFactory rest) {
    this.rest = rest;
  }

  @Override
  public String name() {
    return "stream";
  }

  @Override
  public PeerTransport open(TransportSettings settings) {
    throw new IllegalArgumentException(
        "the transport stream must be opened with open(TransportSettings, LocalNode)");
  }

  @Override
  public PeerTransport open(TransportSettings settings, LocalNode node) {
    return rest.openBoth(settings, node, true);
  }
}

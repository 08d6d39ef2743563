package io.election.transport.rest.client;

import io.election.api.ElectionMonitor;
import io.election.api.named.NamedRequestHandler;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerRequestHandler;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The node as the stream transport sees it in Quarkus: it has no listener of its own, and its
 * certificates come from the TLS registry.
 *
 * @param takesNamed whether an upgraded connection may take part in named elections
 * @param protectsReads whether reading needs a login
 */
record SharedPortNode(
    LocalNode node, Optional<Supplier<SSLContext>> tls, boolean takesNamed, boolean protectsReads)
    implements LocalNode {

  @Override
  public KnownMembers knownMembers() {
    return node.knownMembers();
  }

  @Override
  public Optional<InetSocketAddress> listenAddress() {
    return Optional.empty();
  }

  @Override
  public PeerRequestHandler peerRequests() {
    return node.peerRequests();
  }

  @Override
  public NamedRequestHandler namedRequests() {
    if (!takesNamed) {
      // The transport sends this message to the caller.
      throw new IllegalArgumentException(
          "named elections need a login here, so members must prove themselves with a shared"
              + " secret or with certificates");
    }
    return node.namedRequests();
  }

  @Override
  public Optional<ElectionMonitor> monitor() {
    return protectsReads ? Optional.empty() : node.monitor();
  }
}

package io.election.transport.stream;

import io.election.api.transport.LastWords;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import java.net.InetAddress;

/** Opens the transport {@code stream} for a member that listens itself. */
public final class StreamTransportFactory implements PeerTransportFactory {

  /** For {@link java.util.ServiceLoader}. */
  public StreamTransportFactory() {}

  @Override
  public String name() {
    return "stream";
  }

  /** Always throws: this transport receives messages itself, so it needs the node. */
  @Override
  public PeerTransport open(TransportSettings settings) {
    throw new IllegalArgumentException(
        "the transport stream must be opened with open(TransportSettings, LocalNode)");
  }

  @Override
  public PeerTransport open(TransportSettings settings, LocalNode node) {
    if (node.listenAddress().isEmpty()) {
      throw new IllegalArgumentException(
          "election.transport=stream has no port to listen on; in Quarkus it needs the artifact"
              + " io.election:transport-rest, which shares the HTTP port with it");
    }
    if (settings.security().tlsConfiguration().isPresent() && node.tls().isEmpty()) {
      throw new IllegalArgumentException(
          "election.security.tls-configuration names a TLS configuration of Quarkus; give this"
              + " member its certificate, private key and certificate authority as files");
    }
    if (settings.lastWords() == LastWords.ON) {
      throw new IllegalArgumentException(
          "election.last-words=on is not possible: only node.jar and Quarkus applications send"
              + " crash notifications; write auto or off");
    }
    return StreamTransport.open(settings, node, "", InetAddress::getAllByName);
  }
}

package org.acme;

import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TransportSettings;
import io.election.contracts.transport.TransportContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;

/** A transport that knows only the public API passes the contract, from another package. */
class SocketTransportTest extends TransportContract {

  @AutoClose private final SocketTransport peer = new SocketTransport(Duration.ofMinutes(2));
  @AutoClose private final ServerSocket server;

  SocketTransportTest() throws IOException {
    server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  }

  @Override
  protected PeerTransport open(TransportSettings settings) {
    return new SocketTransport(settings.rpcTimeout());
  }

  @Override
  protected int serve(PeerRequestHandler handler) {
    peer.serve(server, handler);
    return server.getLocalPort();
  }
}

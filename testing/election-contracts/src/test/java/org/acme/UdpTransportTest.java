package org.acme;

import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TransportSettings;
import io.election.contracts.transport.TransportContract;
import io.election.contracts.transport.TransportRelay;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;

/** A transport without connections passes the contract, with a relay of its own. */
class UdpTransportTest extends TransportContract {

  @AutoClose private final DatagramSocket server = bind(0);

  @Override
  protected PeerTransport open(TransportSettings settings) {
    return new UdpTransport(
        bind(0),
        settings.rpcTimeout(),
        () -> {
          throw new IllegalStateException("the caller gets no requests");
        });
  }

  @Override
  protected int serve(PeerRequestHandler handler) {
    new UdpTransport(server, Duration.ofMinutes(2), () -> handler).prepare();
    return server.getLocalPort();
  }

  @Override
  protected TransportRelay openRelay(int listenPort, int targetPort) {
    return new UdpRelay(bind(listenPort), targetPort);
  }

  @Override
  protected boolean noticesClosedPorts() {
    return false;
  }

  private static DatagramSocket bind(int port) {
    try {
      DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress());
      socket.setSendBufferSize(4 * UdpTransport.LONGEST_DATAGRAM);
      return socket;
    } catch (SocketException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}

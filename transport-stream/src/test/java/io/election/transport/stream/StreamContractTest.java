package io.election.transport.stream;

import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TransportSettings;
import io.election.contracts.transport.TransportContract;
import org.junit.jupiter.api.AfterEach;

class StreamContractTest extends TransportContract {

  private final TestMember peer = new TestMember(1);

  @Override
  protected PeerTransport open(TransportSettings settings) {
    return new StreamTransportFactory().open(settings, new TestMember(settings.nodeId()));
  }

  @Override
  protected int serve(PeerRequestHandler handler) {
    peer.handler = handler;
    peer.start();
    return peer.port;
  }

  @AfterEach
  void closePeer() {
    peer.close();
  }
}

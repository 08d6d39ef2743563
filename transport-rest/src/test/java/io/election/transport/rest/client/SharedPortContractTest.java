package io.election.transport.rest.client;

import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TransportSettings;
import io.election.contracts.transport.TransportContract;
import io.election.transport.stream.StreamTransport;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.net.InetAddress;
import org.junit.jupiter.api.AfterEach;

/** A member without an HTTP server calls a node whose server hands the connection over. */
@QuarkusTest
class SharedPortContractTest extends TransportContract {

  @Inject RestPeerTransportFactory factory;

  private PeerTransport peer;
  private PeerRequestHandler handler;

  @Override
  protected PeerTransport open(TransportSettings settings) {
    return StreamTransport.open(
        settings, TestNode.withoutPort(handler), "", InetAddress::getAllByName);
  }

  @Override
  protected int serve(PeerRequestHandler served) {
    handler = served;
    peer = factory.open(TestNode.settings(1), TestNode.withoutPort(handler));
    peer.prepare();
    return RestAssured.port;
  }

  @AfterEach
  void closePeer() {
    peer.close();
  }
}

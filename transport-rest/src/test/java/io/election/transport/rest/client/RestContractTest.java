package io.election.transport.rest.client;

import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.TransportSettings;
import io.election.contracts.transport.TransportContract;
import io.election.transport.rest.server.RecordingHandler;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import org.junit.jupiter.api.AfterEach;

@QuarkusTest
class RestContractTest extends TransportContract {

  @Inject RestPeerTransportFactory factory;
  @Inject RecordingHandler election;

  @Override
  protected PeerTransport open(TransportSettings settings) {
    return factory.open(settings);
  }

  @Override
  protected int serve(PeerRequestHandler handler) {
    election.answerWith(handler::handle);
    return RestAssured.port;
  }

  @AfterEach
  void reset() {
    election.reset();
  }
}

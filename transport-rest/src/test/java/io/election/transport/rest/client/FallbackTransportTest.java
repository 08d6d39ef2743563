package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.transport.Incarnation;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Sender;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.fixtures.servers.Ports;
import io.election.transport.rest.server.RecordingHandler;
import io.election.transport.stream.StreamTransport;
import io.election.transport.stream.StreamTransportFactory;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node 2 calls node 1. Requests by {@code rest} reach the bean, and by {@code stream} another. */
@QuarkusTest
@Timeout(60)
class FallbackTransportTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final PeerRequest REQUEST =
      VoteRequest.greeting(
          new Sender(
              "test",
              Sender.CURRENT_PROTOCOL_VERSION,
              2,
              new Incarnation(1, 1, 1),
              Configuration.NONE),
          1);

  @Inject RestPeerTransportFactory factory;
  @Inject RecordingHandler byRest;
  @Inject StreamRoute route;

  private final RecordingHandler byStream = new RecordingHandler();
  private final List<PeerTransport> transports = new ArrayList<>();

  @BeforeEach
  void reset() {
    byRest.reset();
  }

  @AfterEach
  void close() {
    transports.forEach(PeerTransport::close);
  }

  private PeerTransport started(PeerTransport transport) {
    transports.add(transport);
    transport.prepare();
    return transport;
  }

  private PeerTransport caller(boolean prefersStream) {
    return started(
        factory.openBoth(
            TestNode.settings(2), TestNode.withoutPort(new RecordingHandler()), prefersStream));
  }

  /** The route serves the transport that was opened last. */
  private void acceptStreamOnHttpPort() {
    started(factory.open(TestNode.settings(1), TestNode.withoutPort(byStream)));
  }

  private static Member onHttpPort() {
    return new Member(1, "127.0.0.1", RestAssured.port);
  }

  @Test
  void theConfiguredTransportIsUsedIfThePeerSpeaksBoth() {
    PeerTransport rest = caller(false);
    PeerTransport stream = caller(true);
    acceptStreamOnHttpPort();

    assertThat(rest.send(onHttpPort(), REQUEST)).succeedsWithin(PATIENCE);
    assertThat(byRest.requests()).hasSize(1);
    assertThat(stream.send(onHttpPort(), REQUEST)).succeedsWithin(PATIENCE);
    assertThat(byStream.requests()).hasSize(1);
    assertThat(byRest.requests()).hasSize(1);
  }

  @Test
  void aPeerWithoutTheUpgradeIsCalledByRestUntilItTakesTheUpgrade() {
    PeerTransport caller = caller(true);
    route.serve(null, "", true);

    assertThat(caller.send(onHttpPort(), REQUEST)).succeedsWithin(PATIENCE);
    assertThat(byRest.requests()).containsExactly(REQUEST);

    acceptStreamOnHttpPort();
    caller.membersChanged(List.of(onHttpPort()));
    while (byStream.requests().isEmpty()) {
      assertThat(caller.send(onHttpPort(), REQUEST)).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void aMemberWithoutAnHttpServerIsCalledByStream() throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
    started(
        new StreamTransportFactory()
            .open(TestNode.settings(1), new TestNode(byStream, Optional.of(address))));
    Member plain = new Member(1, "127.0.0.1", address.getPort());
    PeerTransport caller = caller(false);

    assertThat(caller.send(plain, REQUEST))
        .succeedsWithin(PATIENCE)
        .isInstanceOf(VoteResponse.class);
    assertThat(caller.send(plain, REQUEST)).succeedsWithin(PATIENCE);
    assertThat(byStream.requests()).containsExactly(REQUEST, REQUEST);
    assertThat(caller.sendNamed(plain, "", new NamedRequest.Resignation("a", "id", "i"), PATIENCE))
        .succeedsWithin(PATIENCE)
        .isEqualTo(new NamedResponse.Ended());
  }

  @Test
  void anUnprovenMemberDoesNotBypassTheLoginForNamedElections() {
    PeerTransport caller = caller(true);
    LocalNode guarded =
        new SharedPortNode(TestNode.withoutPort(byStream), Optional.empty(), false, false);
    StreamTransport peer =
        StreamTransport.open(TestNode.settings(1), guarded, "", InetAddress::getAllByName);
    started(peer);
    route.serve(peer, "", true);

    assertThat(
            caller.sendNamed(
                onHttpPort(), "", new NamedRequest.Resignation("a", "id", "i"), PATIENCE))
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withMessageContaining("named elections need a login here");
  }
}

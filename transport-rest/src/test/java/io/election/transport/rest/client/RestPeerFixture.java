package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.LastWords;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.VoteRequest;
import io.election.transport.rest.Nodes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A transport, and a socket on which the test answers for its peer. */
@Timeout(60)
abstract class RestPeerFixture {

  static final Duration NEVER = Duration.ofMinutes(1);

  static final VoteRequest VOTE = new VoteRequest(Nodes.NODE_1, 5, 3, true);
  static final HeartbeatRequest HEARTBEAT =
      new HeartbeatRequest(Nodes.NODE_1, 5, 4, Set.of(2, 1), "a6", Nodes.PROMISE);
  static final TimeoutNowRequest TIMEOUT_NOW = new TimeoutNowRequest(Nodes.NODE_1, 5, 9, "a8");

  static final String YES =
      "{"
          + Nodes.NODE_2_FIELDS
          + ",\"term\":5,\"accepted\":true,\"priority\":1,\"promisedNanos\":500}";
  static final HeartbeatResponse YES_VALUE = new HeartbeatResponse(Nodes.NODE_2, 5, true, 1, 500);

  @Inject PeerTransportFactory factory;

  LoopbackServer server;
  PeerTransport transport;

  @BeforeEach
  void start() throws IOException {
    server = LoopbackServer.start();
  }

  @AfterEach
  void stop() throws IOException {
    if (transport != null) {
      transport.close();
    }
    server.close();
  }

  void open(Duration rpcTimeout, Duration heartbeatInterval, Member... peers) {
    transport = factory.open(settings(rpcTimeout, heartbeatInterval, PeerSecurity.NONE, peers));
  }

  static TransportSettings settings(
      Duration rpcTimeout, Duration heartbeat, PeerSecurity security, Member... peers) {
    return new TransportSettings(1, List.of(peers), rpcTimeout, heartbeat, security, LastWords.OFF);
  }

  CompletableFuture<PeerResponse> heartbeatTo(LoopbackServer peer) {
    return heartbeatTo(2, peer);
  }

  CompletableFuture<PeerResponse> heartbeatTo(int id, LoopbackServer peer) {
    return transport.send(peer.asMember(id), HEARTBEAT).toCompletableFuture();
  }

  static Throwable failureOf(CompletionStage<PeerResponse> answer) throws InterruptedException {
    try {
      throw new AssertionError("answered: " + answer.toCompletableFuture().get());
    } catch (ExecutionException e) {
      return e.getCause();
    }
  }
}

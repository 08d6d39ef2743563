package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Member;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.Recipient;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.fixtures.servers.Ports;
import io.election.http.access.LoginDigest;
import io.election.transport.rest.Nodes;
import io.election.transport.rest.server.RecordingHandler;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import jakarta.inject.Inject;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The transport delivers each kind of message, from when it is opened until it is closed. */
@QuarkusTest
class RestPeerTransportTest extends RestPeerFixture {

  @Inject LoginDigest logins;

  @TestHTTPResource("/")
  URI thisServer;

  @Inject MemberTls tls;
  @Inject RecordingHandler election;

  @BeforeEach
  void reset() {
    election.reset();
  }

  @Test
  void aVoteMakesTheWholeWayThere() throws Exception {
    open(NEVER, NEVER, realPeer());

    assertThat(ask(VOTE)).isEqualTo(new VoteResponse(Nodes.NODE_1, 5, true, 0));
    assertThat(election.requests()).containsExactly(VOTE);
  }

  @Test
  void aHandOverMakesTheWholeWayThereAndSoDoesTheVoteByItsWord() throws Exception {
    open(NEVER, NEVER, realPeer());
    VoteRequest byItsWord = new VoteRequest(Nodes.NODE_1, 6, 1, false, TIMEOUT_NOW.token());

    assertThat(ask(TIMEOUT_NOW)).isEqualTo(new TimeoutNowResponse(Nodes.NODE_1, 5, true));
    ask(byItsWord);

    assertThat(election.requests()).containsExactly(TIMEOUT_NOW, byItsWord);
  }

  /** A caller that loses its processor between two steps of a call must not miss the answer. */
  @Test
  void everyAnswerArrivesWhileTheProcessorsAreBusy() throws Exception {
    open(NEVER, NEVER, realPeer());
    AtomicBoolean isBusy = new AtomicBoolean(true);
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      new Thread(
              () -> {
                while (isBusy.get()) {
                  Thread.onSpinWait();
                }
              })
          .start();
    }
    try {
      for (int i = 0; i < 1_000; i++) {
        assertThat(ask(VOTE)).isEqualTo(new VoteResponse(Nodes.NODE_1, 5, true, 0));
      }
    } finally {
      isBusy.set(false);
    }
  }

  /** N17: as long as a part may be. */
  @Test
  void aPartOfATableMakesTheWholeWayThere() throws Exception {
    open(NEVER, NEVER, realPeer());
    TableRequest part =
        new TableRequest(
            Nodes.NODE_1, 5, 9, 2, true, "x".repeat(TableRequest.LONGEST_TEXT), Recipient.UNKNOWN);

    assertThat(ask(part)).isEqualTo(new TableResponse(Nodes.NODE_1, 5, 2));
    assertThat(election.requests()).containsExactly(part);
  }

  @Test
  void aHeartbeatMakesTheWholeWayThere() throws Exception {
    open(NEVER, NEVER, realPeer());

    assertThat(ask(HEARTBEAT)).isEqualTo(new HeartbeatResponse(Nodes.NODE_1, 5, true, 1, 500));
    assertThat(election.requests()).containsExactly(HEARTBEAT);
  }

  /** Rules H6 and A1. */
  @Test
  void theHeirIsNamedAndTellsWhatItNeeds() throws Exception {
    Sender leader =
        new Sender(
            "local", Sender.CURRENT_PROTOCOL_VERSION, 7, Nodes.NODE_1.incarnation(), Nodes.MEMBERS);
    HeartbeatRequest toTheHeir =
        new HeartbeatRequest(leader, 5, 4, Set.of(), "a6", Nodes.PROMISE, true, Recipient.UNKNOWN);
    HeartbeatResponse needs = new HeartbeatResponse(Nodes.NODE_1, 5, true, 1, 500, 700);
    election.answerWith(request -> CompletableFuture.completedStage(needs));
    open(NEVER, NEVER, realPeer());

    assertThat(ask(toTheHeir)).isEqualTo(needs);
    assertThat(election.requests()).containsExactly(toTheHeir);
  }

  @Test
  void aRefusalIsAnAnswer() throws Exception {
    Refusal refusal =
        new Refusal(Nodes.NODE_1, Refusal.Reason.DUPLICATE_ID, "a later process came");
    election.answerWith(request -> CompletableFuture.completedStage(refusal));
    open(NEVER, NEVER, realPeer());

    // More often than failures may happen before the breaker opens.
    for (int i = 0; i < 10; i++) {
      assertThat(ask(HEARTBEAT)).isEqualTo(refusal);
    }
  }

  @Test
  void theNextCallTakesTheSameConnection() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    for (int i = 0; i < 5; i++) {
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      LoopbackServer.Call call = server.nextCall();
      assertThat(call.head()).startsWith("POST /raft/v1/append-entries HTTP/1.1\r\n");
      call.answer(200, "application/json", YES);
      assertThat(answer.get()).isEqualTo(YES_VALUE);
    }
    assertThat(server.connectionsSoFar()).isEqualTo(1);
  }

  @Test
  void aClosedTransportFailsItsCalls() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    transport.close();
    transport.close();
    assertThat(failureOf(heartbeatTo(server))).isNotInstanceOf(RejectedExecutionException.class);
  }

  /** It ends in the background, before or after such a call. */
  @Test
  void soItDoesWhenItsEventLoopHasEnded() throws Exception {
    Vertx vertx = new PeerEventLoop().start();
    TransportSettings settings = settings(NEVER, NEVER, PeerSecurity.NONE, server.asMember(2));
    transport = new RestPeerTransport(vertx, settings, tls, logins, OutageSettings.DEFAULT);
    transport.close();
    ((VertxInternal) vertx).getEventLoopGroup().terminationFuture().sync();

    assertThat(failureOf(heartbeatTo(server))).isNotInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void aPeerThatAnswersAnyCallAfterAnOutageGetsTheNextHeartbeat() throws Exception {
    Member peer = new Member(2, "127.0.0.1", Ports.free());
    transport =
        new RestPeerTransport(
            new PeerEventLoop().start(),
            settings(NEVER, NEVER, PeerSecurity.NONE, peer),
            tls,
            logins,
            new OutageSettings(Duration.ZERO, Duration.ofHours(1)));
    for (int i = 0; i < 2; i++) {
      assertThat(failureOf(transport.send(peer, HEARTBEAT))).isInstanceOf(ConnectException.class);
    }
    assertThat(failureOf(transport.send(peer, HEARTBEAT)))
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessageContaining("peer 2 outage");

    try (LoopbackServer returned = LoopbackServer.startOn(peer.port())) {
      CompletableFuture<PeerResponse> order =
          transport.send(peer, TIMEOUT_NOW).toCompletableFuture();
      returned.nextCall().answer(200, "application/json", YES);
      order.get();

      CompletableFuture<PeerResponse> answer = heartbeatTo(returned);
      returned.nextCall().answer(200, "application/json", YES);
      assertThat(answer.get()).isEqualTo(YES_VALUE);
    }
  }

  @Test
  void closingGivesUpOpenCalls() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall();
    transport.close();
    assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void aMemberThatCameLaterIsSentTo() throws Exception {
    open(NEVER, NEVER, server.asMember(2));

    assertThat(ask(VOTE)).isEqualTo(new VoteResponse(Nodes.NODE_1, 5, true, 0));
  }

  @Test
  void aHostThatCannotStandInAUrlIsNamedAtTheStart() throws Exception {
    assertThatThrownBy(() -> open(NEVER, NEVER, new Member(2, "node_2", 7102)))
        .hasMessage("node 2: \"node_2\" is not a host name; use letters, digits, '-' and '.'");
  }

  @Test
  void preparingCallsAPeerUntilItAnswersAndAsksItNothing() throws Exception {
    open(NEVER, Duration.ofMillis(100), server.asMember(2));
    transport.prepare();
    server.nextCall().connection().close();
    assertThat(server.nextCall().head()).startsWith("OPTIONS /raft/v1/request-vote HTTP/1.1");
  }

  @Test
  void preparingDisturbsNoElection() throws Exception {
    open(NEVER, NEVER, realPeer());
    transport.prepare();
    ask(VOTE);
    assertThat(election.requests()).containsExactly(VOTE);
  }

  private Member realPeer() {
    return new Member(1, "localhost", thisServer.getPort());
  }

  private PeerResponse ask(PeerRequest request) throws Exception {
    return transport.send(realPeer(), request).toCompletableFuture().get();
  }
}

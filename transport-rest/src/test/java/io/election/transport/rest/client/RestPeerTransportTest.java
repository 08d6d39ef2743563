package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Member;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.LastWords;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.Recipient;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.transport.rest.Nodes;
import io.election.transport.rest.server.RecordingHandler;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against real sockets; every step waits for the one before it to complete, none for a clock. */
@QuarkusTest
@Timeout(60)
class RestPeerTransportTest {

  private static final Duration NEVER = Duration.ofMinutes(1);

  /** Longer than a busy machine takes to send a call. */
  private static final Duration SHORT = Duration.ofSeconds(1);

  private static final VoteRequest VOTE = new VoteRequest(Nodes.NODE_1, 5, 3, true);
  private static final HeartbeatRequest HEARTBEAT =
      new HeartbeatRequest(Nodes.NODE_1, 5, 4, Set.of(2, 1), "a6", Nodes.PROMISE);
  private static final TimeoutNowRequest TIMEOUT_NOW =
      new TimeoutNowRequest(Nodes.NODE_1, 5, 9, "a8");

  private static final String YES =
      "{"
          + Nodes.NODE_2_FIELDS
          + ",\"term\":5,\"accepted\":true,\"priority\":1,\"promisedNanos\":500}";
  private static final HeartbeatResponse YES_VALUE =
      new HeartbeatResponse(Nodes.NODE_2, 5, true, 1, 500);

  private static final String HALF_AN_ANSWER =
      "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n" + YES;

  @TestHTTPResource("/")
  URI thisServer;

  @Inject PeerTransportFactory factory;
  @Inject MemberTls tls;
  @Inject RecordingHandler election;
  @Inject ExecutorService workers;

  private LoopbackServer server;
  private PeerTransport transport;

  @BeforeEach
  void start() throws IOException {
    election.reset();
    server = LoopbackServer.start();
  }

  @AfterEach
  void stop() throws IOException {
    if (transport != null) {
      transport.close();
    }
    server.close();
  }

  @Test
  void aVoteMakesTheWholeWayThere() throws Exception {
    Member real = realPeer(1);
    open(NEVER, NEVER, real);

    PeerResponse response = transport.send(real, VOTE).toCompletableFuture().get();

    assertThat(response).isEqualTo(new VoteResponse(Nodes.NODE_1, 5, true, 0));
    assertThat(election.requests()).containsExactly(VOTE);
  }

  @Test
  void aHandOverMakesTheWholeWayThereAndSoDoesTheVoteByItsWord() throws Exception {
    Member real = realPeer(1);
    open(NEVER, NEVER, real);
    VoteRequest byItsWord = new VoteRequest(Nodes.NODE_1, 6, 1, false, TIMEOUT_NOW.token());

    assertThat(transport.send(real, TIMEOUT_NOW).toCompletableFuture().get())
        .isEqualTo(new TimeoutNowResponse(Nodes.NODE_1, 5, true));
    transport.send(real, byItsWord).toCompletableFuture().get();

    assertThat(election.requests()).containsExactly(TIMEOUT_NOW, byItsWord);
  }

  /** N17: as long as a part may be. */
  @Test
  void aPartOfATableMakesTheWholeWayThere() throws Exception {
    Member real = realPeer(1);
    open(NEVER, NEVER, real);
    TableRequest part =
        new TableRequest(
            Nodes.NODE_1, 5, 9, 2, true, "x".repeat(TableRequest.LONGEST_TEXT), Recipient.UNKNOWN);

    assertThat(transport.send(real, part).toCompletableFuture().get())
        .isEqualTo(new TableResponse(Nodes.NODE_1, 5, 2));
    assertThat(election.requests()).containsExactly(part);
  }

  @Test
  void aHeartbeatMakesTheWholeWayThere() throws Exception {
    Member real = realPeer(1);
    open(NEVER, NEVER, real);

    PeerResponse response = transport.send(real, HEARTBEAT).toCompletableFuture().get();

    assertThat(response).isEqualTo(new HeartbeatResponse(Nodes.NODE_1, 5, true, 1, 500));
    assertThat(election.requests()).containsExactly(HEARTBEAT);
  }

  /** Rules H6 and A1. */
  @Test
  void theHeirIsNamedAndTellsWhatItNeeds() throws Exception {
    HeartbeatRequest toTheHeir =
        new HeartbeatRequest(
            new Sender(
                "local",
                Sender.CURRENT_PROTOCOL_VERSION,
                7,
                Nodes.NODE_1.incarnation(),
                Nodes.MEMBERS),
            5,
            4,
            Set.of(),
            "a6",
            Nodes.PROMISE,
            true,
            Recipient.UNKNOWN);
    HeartbeatResponse needs = new HeartbeatResponse(Nodes.NODE_1, 5, true, 1, 500, 700);
    election.answerWith(request -> CompletableFuture.completedStage(needs));
    Member real = realPeer(1);
    open(NEVER, NEVER, real);

    assertThat(transport.send(real, toTheHeir).toCompletableFuture().get()).isEqualTo(needs);
    assertThat(election.requests()).containsExactly(toTheHeir);
  }

  /** Somebody on the line answers in the peer's place. */
  @Test
  void whereMembersSignAnAnswerThatNobodySignedIsNone() throws Exception {
    Member peer = server.asMember(2);
    transport =
        factory.open(
            new TransportSettings(
                1,
                List.of(peer),
                NEVER,
                NEVER,
                new PeerSecurity(
                    Optional.empty(), Optional.of(new SharedSecret("the secret of the members"))),
                LastWords.OFF));

    CompletionStage<PeerResponse> response = transport.send(peer, HEARTBEAT);
    LoopbackServer.Call call = server.nextCall();
    assertThat(call.head()).contains("X-Election-Signature: Election-HMAC-SHA256 node=1,to=2,");
    call.answer(200, "application/json", YES);

    assertThatThrownBy(() -> response.toCompletableFuture().get())
        .isInstanceOf(ExecutionException.class)
        .hasMessageContaining("not signed with the secret of this cluster");
  }

  @Test
  void aRefusalIsAnAnswer() throws Exception {
    Refusal refusal =
        new Refusal(Nodes.NODE_1, Refusal.Reason.DUPLICATE_ID, "a later process came");
    election.answerWith(request -> CompletableFuture.completedStage(refusal));
    Member real = realPeer(1);
    open(NEVER, NEVER, real);

    // More often than failures may happen before the breaker opens.
    for (int i = 0; i < 10; i++) {
      assertThat(transport.send(real, HEARTBEAT).toCompletableFuture().get()).isEqualTo(refusal);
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
  void aBlackHoleIsGivenUp() throws Exception {
    open(SHORT, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall();
    assertThat(failureOf(answer)).isInstanceOf(TimeoutException.class);
  }

  /** A call that is given up must not keep a connection for ever. */
  @Test
  void aConnectionThatFallsSilentInMidAnswerIsClosed() throws Exception {
    open(SHORT, SHORT, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().write(HALF_AN_ANSWER);
    assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
    server.awaitDisconnect();
  }

  /** A host application may keep every worker busy; that must not start an election (S3). */
  @Test
  void aSilentPeerIsGivenUpThoughAllWorkersAreBusy() throws Exception {
    open(SHORT, NEVER, server.asMember(2));
    CountDownLatch over = new CountDownLatch(1);
    for (int i = 0; i < 1_000; i++) {
      workers.execute(
          () -> {
            try {
              over.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    }
    try {
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      server.nextCall().write(HALF_AN_ANSWER);
      assertThat(failureOf(answer)).isInstanceOf(TimeoutException.class);
    } finally {
      over.countDown();
    }
  }

  /** Rule S3: a peer that hangs delays no other. */
  @Test
  void aSlowPeerLeavesTheOthersAlone() throws Exception {
    try (LoopbackServer slow = LoopbackServer.start()) {
      open(NEVER, NEVER, server.asMember(2), slow.asMember(3));
      CompletableFuture<PeerResponse> late = heartbeatTo(3, slow);
      LoopbackServer.Call hanging = slow.nextCall();
      for (int i = 0; i < 20; i++) {
        CompletableFuture<PeerResponse> answer = heartbeatTo(server);
        server.nextCall().answer(200, "application/json", YES);
        assertThat(answer.get()).isEqualTo(YES_VALUE);
      }
      assertThat(late).isNotDone();

      hanging.answer(200, "application/json", YES.replace("\"senderId\":2", "\"senderId\":3"));
      assertThat(late.get().sender().nodeId()).isEqualTo(3);
    }
  }

  @Test
  void theOpenBreakerOfADeadPeerHoldsBackNeitherOtherPeersNorOtherCalls() throws Exception {
    Member dead = new Member(3, "127.0.0.1", LoopbackServer.closedPort());
    open(NEVER, NEVER, server.asMember(2), dead);
    for (int i = 0; i < 3; i++) {
      assertThat(failureOf(transport.send(dead, HEARTBEAT)))
          .isNotInstanceOf(RejectedExecutionException.class);
    }
    assertThat(failureOf(transport.send(dead, HEARTBEAT)))
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessageContaining("peer 3 append-entries");

    assertThat(failureOf(transport.send(dead, VOTE)))
        .isNotInstanceOf(RejectedExecutionException.class);
    assertThat(failureOf(transport.send(dead, TIMEOUT_NOW)))
        .isNotInstanceOf(RejectedExecutionException.class);
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().answer(200, "application/json", YES);
    assertThat(answer.get()).isEqualTo(YES_VALUE);
  }

  /**
   * Rule M2. A half-open breaker lets one call try; when that one falls into a black hole, the next
   * rounds must go out all the same, or a peer that comes back is not heard.
   */
  @Test
  void aCallThatTriesADeadPeerHoldsBackNoLaterRound() throws Exception {
    open(NEVER, Duration.ofMillis(20), server.asMember(2));
    openTheBreaker();
    CompletableFuture<PeerResponse> probe = heartbeatTo(server);
    while (probe.isCompletedExceptionally()) {
      assertThat(failureOf(probe)).isInstanceOf(RejectedExecutionException.class);
      probe = heartbeatTo(server);
    }
    server.nextCall();

    CompletableFuture<PeerResponse> nextRound = heartbeatTo(server);
    server.nextCall().answer(200, "application/json", YES);

    assertThat(nextRound.get()).isEqualTo(YES_VALUE);
    assertThat(probe).isNotDone();
  }

  private void openTheBreaker() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      server.nextCall().answer(500, "text/plain", "broken");
      assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
    }
  }

  @Test
  void whileThreeCallsWaitOthersOfTheirKindAreHeldBack() throws Exception {
    open(NEVER, NEVER.dividedBy(100), server.asMember(2));
    List<CompletableFuture<PeerResponse>> hanging = new ArrayList<>();
    List<LoopbackServer.Call> calls = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      hanging.add(heartbeatTo(server));
      calls.add(server.nextCall());
    }
    assertThat(failureOf(heartbeatTo(server)))
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessage("earlier calls still wait");
    assertThat(hanging).noneMatch(CompletableFuture::isDone);
    CompletionStage<PeerResponse> vote = transport.send(server.asMember(2), VOTE);
    server.nextCall();
    assertThat(vote.toCompletableFuture()).isNotDone();

    calls.get(0).answer(200, "application/json", YES);
    assertThat(hanging.get(0).get()).isEqualTo(YES_VALUE);
    CompletableFuture<PeerResponse> next = heartbeatTo(server);
    server.nextCall().answer(200, "application/json", YES);
    assertThat(next.get()).isEqualTo(YES_VALUE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense",
        "{}",
        "{" + Nodes.NODE_2_FIELDS + ",\"term\":5,\"granted\":true,\"promiseLeftNanos\":0}",
        "{"
            + Nodes.NODE_2_FIELDS
            + ",\"term\":-5,\"accepted\":true,\"priority\":1,\"promisedNanos\":500}",
        "{" + Nodes.NODE_2_FIELDS + ",\"term\":5,\"accepted\":true,\"promisedNanos\":500}",
        "{"
            + Nodes.NODE_2_FIELDS
            + ",\"term\":5,\"accepted\":true,\"priority\":101,\"promisedNanos\":500}",
        "{"
            + Nodes.NODE_2_FIELDS
            + ",\"term\":5,\"accepted\":true,\"priority\":-1,\"promisedNanos\":500}",
        "{" + Nodes.NODE_2_FIELDS + ",\"term\":5,\"accepted\":true,\"priority\":1}",
        "{"
            + Nodes.NODE_2_FIELDS
            + ",\"term\":5,\"accepted\":true,\"priority\":1,\"promisedNanos\":-1}"
      })
  void anAnswerThatIsNoneIsAFailure(String body) throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().answer(200, "application/json", body);
    assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
  }

  /** Two addresses are swapped: the member there is well, but not the one that was asked. */
  @Test
  void anAnswerOfAnotherMemberIsAFailure() throws Exception {
    Member node3 = server.asMember(3);
    open(NEVER, NEVER, node3);
    CompletableFuture<PeerResponse> answer = transport.send(node3, HEARTBEAT).toCompletableFuture();
    server.nextCall().answer(200, "application/json", YES);
    assertThat(failureOf(answer))
        .hasMessage(
            "node 2 answers at %s, which is the address of node 3 here: are two addresses swapped?"
                .formatted(node3.address()));
  }

  @Test
  void anEndlessAnswerIsAFailure() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().answer(200, "application/json", YES + " ".repeat(70_000));
    assertThat(failureOf(answer)).hasMessageContaining("64 KiB");
  }

  @Test
  void bytesThatAreNotHttpAreAFailure() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().write("SSH-2.0-OpenSSH\r\n\r\n");
    assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {204, 400, 500, 502})
  void anErrorThatIsNoRefusalIsAFailure(int status) throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server
        .nextCall()
        .answer(status, "application/problem+json", status == 204 ? "" : "{\"status\":1}");
    assertThat(failureOf(answer)).hasMessage("node 2 answered with HTTP status " + status);
  }

  /** What keeps members apart is told with what to look at; the log says it once. */
  @ParameterizedTest
  @CsvSource({
    "404, text/html, quarkus.rest.path",
    "404, application/problem+json, quarkus.rest.path",
    "401, text/html, quarkus.http.auth.permission",
    "403, text/html, quarkus.http.auth.permission"
  })
  void anErrorOfTheApplicationThereNamesWhatToSet(int status, String type, String setting)
      throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().answer(status, type, "{}");
    assertThat(failureOf(answer))
        .hasMessageStartingWith("node 2 answered with HTTP status " + status)
        .hasMessageContaining("/raft/v1/append-entries")
        .hasMessageContaining(setting);
  }

  /** A message for one member must not reach another that an answer names. */
  @Test
  void aRedirectIsNotFollowed() throws Exception {
    try (LoopbackServer elsewhere = LoopbackServer.start()) {
      open(NEVER, NEVER, server.asMember(2));
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      server
          .nextCall()
          .write(
              "HTTP/1.1 307 Elsewhere\r\nLocation: http://127.0.0.1:%d/\r\nContent-Length: 0\r\n\r\n"
                  .formatted(elsewhere.port()));
      assertThat(failureOf(answer)).hasMessage("node 2 answered with HTTP status 307");
      assertThat(elsewhere.connectionsSoFar()).isZero();
    }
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
    transport =
        new RestPeerTransport(
            vertx,
            new TransportSettings(
                1, List.of(server.asMember(2)), NEVER, NEVER, PeerSecurity.NONE, LastWords.OFF),
            tls);
    transport.close();
    ((VertxInternal) vertx).getEventLoopGroup().terminationFuture().sync();

    assertThat(failureOf(heartbeatTo(server))).isNotInstanceOf(RejectedExecutionException.class);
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

    assertThat(transport.send(realPeer(1), VOTE).toCompletableFuture().get())
        .isEqualTo(new VoteResponse(Nodes.NODE_1, 5, true, 0));
  }

  /** The files and the list of members may name two, and a silent member is called at both. */
  @Test
  void aMemberKeepsItsGuardsAndConnectionsAtEachOfItsAddresses() throws Exception {
    Member here = server.asMember(2);
    Member there = new Member(2, "127.0.0.1", LoopbackServer.closedPort());
    open(NEVER, NEVER, here);
    for (int i = 0; i < 4; i++) {
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      server.nextCall().answer(200, "application/json", YES);
      assertThat(answer.get()).isEqualTo(YES_VALUE);
      if (i < 3) {
        assertThat(failureOf(transport.send(there, HEARTBEAT)))
            .isNotInstanceOf(RejectedExecutionException.class);
      }
    }
    assertThat(server.connectionsSoFar()).isEqualTo(1);

    for (int i = 0; i < 3; i++) {
      failureOf(transport.send(there, HEARTBEAT));
    }
    assertThat(failureOf(heartbeatTo(server)))
        .isInstanceOf(RejectedExecutionException.class)
        .hasMessageContaining("peer 2 append-entries");
  }

  @Test
  void aHostThatCannotStandInAUrlIsNamedAtTheStart() throws Exception {
    assertThatThrownBy(() -> open(NEVER, NEVER, new Member(2, "node_2", 7102)))
        .hasMessage("node 2: \"node_2\" is not a host name; use letters, digits, '-' and '.'");
  }

  @Test
  void preparingCallsAPeerUntilItAnswersAndAsksItNothing() throws Exception {
    open(NEVER, SHORT, server.asMember(2));
    transport.prepare();
    server.nextCall().connection().close();
    assertThat(server.nextCall().head()).startsWith("OPTIONS /raft/v1/request-vote HTTP/1.1");
  }

  @Test
  void preparingDisturbsNoElection() throws Exception {
    Member real = realPeer(1);
    open(NEVER, NEVER, real);
    transport.prepare();
    transport.send(real, VOTE).toCompletableFuture().get();
    assertThat(election.requests()).containsExactly(VOTE);
  }

  private void open(Duration rpcTimeout, Duration heartbeatInterval, Member... peers) {
    if (transport != null) {
      transport.close();
    }
    transport =
        factory.open(
            new TransportSettings(
                1,
                List.of(peers),
                rpcTimeout,
                heartbeatInterval,
                PeerSecurity.NONE,
                LastWords.OFF));
  }

  private Member realPeer(int id) {
    return new Member(id, "localhost", thisServer.getPort());
  }

  private CompletableFuture<PeerResponse> heartbeatTo(LoopbackServer peer) {
    return heartbeatTo(2, peer);
  }

  private CompletableFuture<PeerResponse> heartbeatTo(int id, LoopbackServer peer) {
    return transport.send(peer.asMember(id), HEARTBEAT).toCompletableFuture();
  }

  private static Throwable failureOf(CompletionStage<PeerResponse> answer)
      throws InterruptedException {
    try {
      throw new AssertionError("answered: " + answer.toCompletableFuture().get());
    } catch (ExecutionException e) {
      return e.getCause();
    }
  }
}

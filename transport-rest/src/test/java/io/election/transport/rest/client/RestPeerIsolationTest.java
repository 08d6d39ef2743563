package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import io.election.api.transport.PeerResponse;
import io.election.fixtures.servers.Ports;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.EOFException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Timeouts, breakers and limits keep a slow or dead peer from delaying other calls. */
@QuarkusTest
class RestPeerIsolationTest extends RestPeerFixture {

  /** Long enough to send a call despite a stall of a second. */
  private static final Duration SHORT = Duration.ofSeconds(2);

  private static final String HALF_AN_ANSWER =
      "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n" + YES;

  @Inject ExecutorService workers;

  @Test
  void aBlackHoleIsGivenUp() throws Exception {
    open(SHORT, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall();
    assertThat(failureOf(answer)).isInstanceOf(TimeoutException.class);
  }

  /** Rule M4. */
  @Test
  void aPreVoteThatTimedOutIsNotRepeatedUntilThePeerAnswers() throws Exception {
    Member peer = server.asMember(2);
    open(SHORT, NEVER, peer);
    assertThat(failureOf(transport.send(peer, VOTE))).isInstanceOf(TimeoutException.class);
    server.nextCall();

    assertThat(failureOf(transport.send(peer, VOTE))).hasMessageContaining("already asked");

    assertHeartbeatIsAnswered();
    transport.send(peer, VOTE);
    server.nextCall();
  }

  /** A call that is given up must not keep a connection for ever. */
  @Test
  void aConnectionThatFallsSilentInMidAnswerIsClosed() throws Exception {
    open(SHORT, SHORT, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().write(HALF_AN_ANSWER);
    assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
    assertThat(server.awaitDisconnect())
        .as("a close without a reset")
        .isInstanceOf(EOFException.class);
  }

  /** Far from its peer, a first call is always late, because it includes the handshake. */
  @Test
  void aConnectionThatAnswersLateServesTheNextCall() throws Exception {
    open(SHORT, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> late = heartbeatTo(server);
    LoopbackServer.Call call = server.nextCall();
    assertThat(failureOf(late)).isInstanceOf(TimeoutException.class);
    call.answer(200, "application/json", YES);

    // A call opens another connection until the transport has read the late answer.
    Socket used = null;
    for (int round = 0; round < 100 && !call.connection().equals(used); round++) {
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      LoopbackServer.Call next = server.nextCall();
      next.answer(200, "application/json\r\nConnection: close", YES);
      assertThat(answer.get()).isEqualTo(YES_VALUE);
      used = next.connection();
    }
    assertThat(used).isSameAs(call.connection());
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
        assertHeartbeatIsAnswered();
      }
      assertThat(late).isNotDone();

      hanging.answer(200, "application/json", YES.replace("\"senderId\":2", "\"senderId\":3"));
      assertThat(late.get().sender().nodeId()).isEqualTo(3);
    }
  }

  @Test
  void theOpenBreakerOfADeadPeerHoldsBackNeitherOtherPeersNorOtherCalls() throws Exception {
    Member dead = new Member(3, "127.0.0.1", Ports.free());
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
    assertHeartbeatIsAnswered();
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

    assertHeartbeatIsAnswered();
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
    assertHeartbeatIsAnswered();
  }

  /** The files and the list of members may name two, and a silent member is called at both. */
  @Test
  void aMemberKeepsItsGuardsAndConnectionsAtEachOfItsAddresses() throws Exception {
    Member here = server.asMember(2);
    Member there = new Member(2, "127.0.0.1", Ports.free());
    open(NEVER, NEVER, here);
    for (int i = 0; i < 4; i++) {
      assertHeartbeatIsAnswered();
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

  private void assertHeartbeatIsAnswered() throws Exception {
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().answer(200, "application/json", YES);
    assertThat(answer.get()).isEqualTo(YES_VALUE);
  }
}

package io.election.contracts.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.CallFailure;
import io.election.api.transport.ClusterReport;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Incarnation;
import io.election.api.transport.LastWords;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PromiseRequest;
import io.election.api.transport.Recipient;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The promises of {@link PeerTransport}. Extend it and implement the two abstract methods. Node 2
 * calls node 1 on the loopback interface, through a relay that injects the faults. A transport that
 * does not use TCP also overrides {@link #openRelay}.
 */
@Timeout(120)
public abstract class TransportContract {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(300);

  private static final Configuration MEMBERS =
      new Configuration(
          -7,
          3,
          4,
          true,
          15_000,
          List.of(
              new Member(1, "one", 7101).on(-11),
              new Member(2, "::1", 7102).as(Member.Kind.WITNESS),
              new Member(3, "10.0.0.3", 7103).learningToBe(Member.Kind.VOTER)));
  private static final Sender CALLER = sender(2);
  private static final Sender PEER = sender(1);
  private static final Recipient KNOWN = new Recipient(4, new Incarnation(-1, 2, -3));
  private static final HeartbeatRequest HEARTBEAT =
      new HeartbeatRequest(
          CALLER, 5, 6, Set.of(1, 2), "seal", new PromiseRequest(7, 8, 9), true, KNOWN);
  private static final HeartbeatResponse FOLLOWS = new HeartbeatResponse(PEER, 5, true, 7, 8, 9);
  private static final TableRequest TABLE =
      new TableRequest(CALLER, 5, 6, 2, true, "t".repeat(TableRequest.LONGEST_TEXT), KNOWN);

  private final BlockingQueue<PeerRequest> received = new LinkedBlockingQueue<>();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private volatile CompletionStage<PeerResponse> response =
      CompletableFuture.completedStage(FOLLOWS);
  private int port;

  /** For subclasses. */
  protected TransportContract() {}

  /** Opens the transport of the calling node. The contract prepares and closes it. */
  protected abstract PeerTransport open(TransportSettings settings);

  /**
   * Makes this handler receive the requests to node 1 for the rest of the test, without security.
   *
   * @return the port of node 1 on the loopback interface
   */
  protected abstract int serve(PeerRequestHandler handler);

  /**
   * Opens a relay on the loopback interface, by default for TCP. The contract closes it.
   *
   * @param listenPort the port to listen on; 0 for a free one
   * @param targetPort the port that {@link #serve} has returned
   * @since 0.8.0
   */
  protected TransportRelay openRelay(int listenPort, int targetPort) throws IOException {
    return new TcpRelay(listenPort, targetPort);
  }

  /**
   * Returns whether a call to a closed port is refused, as by default. Otherwise it must time out,
   * as on an unconnected UDP socket.
   *
   * @since 0.8.0
   */
  protected boolean noticesClosedPorts() {
    return true;
  }

  @BeforeEach
  void startPeer() {
    port = serve(new Peer());
  }

  @AfterEach
  void closeResources() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  @Test
  void everyFieldOfEveryMessageArrives() {
    PeerTransport transport = transport(PATIENCE);
    TransferToken token = new TransferToken(3, 4, "number", true);
    Sender reporting = CALLER.reporting(new ClusterReport(true, MEMBERS.withLeaseCap(1)));

    exchange(transport, HEARTBEAT, FOLLOWS);
    exchange(transport, VoteRequest.greeting(CALLER, 0), new VoteResponse(PEER, 0, false, 3));
    exchange(
        transport,
        new VoteRequest(reporting, Long.MAX_VALUE - 1, Long.MAX_VALUE, false, token, KNOWN),
        new VoteResponse(PEER.reporting(new ClusterReport(false, null)), 5, true, 0));
    exchange(
        transport,
        new TimeoutNowRequest(CALLER, 5, 6, "number", KNOWN),
        new TimeoutNowResponse(PEER, 5, true));
    exchange(transport, TABLE, new TableResponse(PEER, 5, 2));
  }

  @Test
  void aRefusalIsAResponseAndNoFailure() {
    PeerTransport transport = transport(PATIENCE);

    for (Refusal.Reason reason : Refusal.Reason.values()) {
      exchange(transport, HEARTBEAT, new Refusal(PEER, reason, "the cause in \"wörds\"", 3));
    }
  }

  private void exchange(PeerTransport transport, PeerRequest request, PeerResponse answer) {
    response = CompletableFuture.completedStage(answer);

    assertThat(transport.send(peerAt(port), request)).succeedsWithin(PATIENCE).isEqualTo(answer);
    assertThat(received).as("a request is delivered once").containsExactly(request);
    received.clear();
  }

  @Test
  void aCallWithoutAResponseTimesOut() {
    response = new CompletableFuture<>();

    assertThat(failureOf(transport(SHORT).send(peerAt(port), HEARTBEAT)))
        .isEqualTo(CallFailure.TIMEOUT);
  }

  @Test
  void aPeerIsCalledAgainAfterItsPortWasClosed() throws IOException {
    PeerTransport transport = transport(noticesClosedPorts() ? PATIENCE : SHORT);
    int closedPort;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      closedPort = socket.getLocalPort();
    }
    assertThat(failureOf(transport.send(peerAt(closedPort), HEARTBEAT)))
        .isEqualTo(noticesClosedPorts() ? CallFailure.CONNECTION_REFUSED : CallFailure.TIMEOUT);

    relay(closedPort);

    awaitResponse(transport, peerAt(closedPort));
  }

  @Test
  void aSilentConnectionIsReplaced() throws IOException {
    PeerTransport transport = transport(SHORT);
    TransportRelay relay = relay(0);
    awaitResponse(transport, peerAt(relay.port()));

    relay.silenceOpenConnections();

    awaitResponse(transport, peerAt(relay.port()));
  }

  @Test
  void sendDoesNotBlockAndEveryCallEndsWhenThePeerDoesNotRead() throws IOException {
    PeerTransport transport = transport(SHORT);
    TransportRelay relay = relay(0);
    relay.stallAfter(TableRequest.LONGEST_TEXT / 2);
    awaitResponse(transport, peerAt(relay.port()));

    // 22 MB, which is more than the buffers of a connection hold.
    List<CompletionStage<PeerResponse>> calls =
        Stream.generate(() -> transport.send(peerAt(relay.port()), TABLE)).limit(400).toList();

    assertThat(calls)
        .map(TransportContract::failureOf)
        .isSubsetOf(CallFailure.TIMEOUT, CallFailure.NOT_SENT);
  }

  @Test
  void aHeartbeatDoesNotWaitBehindATable() throws Exception {
    PeerTransport transport = transport(PATIENCE.multipliedBy(2));
    TransportRelay relay = relay(0);
    relay.stallAfter(TableRequest.LONGEST_TEXT / 2);
    CompletionStage<PeerResponse> table = transport.send(peerAt(relay.port()), TABLE);
    assertThat(relay.awaitStall(PATIENCE)).isTrue();

    assertThat(transport.send(peerAt(relay.port()), HEARTBEAT)).succeedsWithin(PATIENCE);
    assertThat(table).isNotDone();
  }

  @Test
  void aPeerThatHangsDelaysNoOther() throws Exception {
    PeerTransport transport = transport(PATIENCE.multipliedBy(2));
    TransportRelay hanging = relay(0);
    hanging.stallAfter(0);
    CompletionStage<PeerResponse> call =
        transport.send(new Member(3, "127.0.0.1", hanging.port()), HEARTBEAT);
    assertThat(hanging.awaitStall(PATIENCE)).isTrue();

    assertThat(transport.send(peerAt(port), HEARTBEAT)).succeedsWithin(PATIENCE);
    assertThat(call).isNotDone();
  }

  @Test
  void theResponseOfAnotherMemberIsAFailure() {
    assertThat(failureOf(transport(PATIENCE).send(new Member(3, "127.0.0.1", port), HEARTBEAT)))
        .isEqualTo(CallFailure.UNUSABLE_RESPONSE);
  }

  @Test
  void aRemovedMemberCanStillBeCalled() {
    PeerTransport transport = transport(PATIENCE);
    transport.membersChanged(List.of(peerAt(port)));
    awaitResponse(transport, peerAt(port));

    transport.membersChanged(List.of());

    awaitResponse(transport, peerAt(port));
  }

  @Test
  void closeEndsOpenCallsAndMayBeRepeated() throws InterruptedException {
    response = new CompletableFuture<>();
    PeerTransport transport = transport(PATIENCE.multipliedBy(2));
    CompletionStage<PeerResponse> call = transport.send(peerAt(port), HEARTBEAT);
    assertThat(received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isNotNull();

    transport.close();
    transport.close();

    assertThat(failureOf(call)).isNotEqualTo(CallFailure.TIMEOUT);
  }

  private PeerTransport transport(Duration timeout) {
    PeerTransport transport =
        open(
            new TransportSettings(
                2, List.of(), timeout, Duration.ofMillis(100), PeerSecurity.NONE, LastWords.OFF));
    resources.add(transport);
    transport.prepare();
    return transport;
  }

  private TransportRelay relay(int listenPort) throws IOException {
    TransportRelay relay = openRelay(listenPort, port);
    resources.add(relay);
    return relay;
  }

  /** Repeats a heartbeat until it is answered, as the rounds of a leader do. */
  private static void awaitResponse(PeerTransport transport, Member peer) {
    long deadlineNanos = System.nanoTime() + PATIENCE.toNanos() / 2;
    while (transport
            .send(peer, HEARTBEAT)
            .exceptionally(failure -> null)
            .toCompletableFuture()
            .join()
        == null) {
      assertThat(deadlineNanos - System.nanoTime()).as("time left for a response").isPositive();
      Thread.onSpinWait();
    }
  }

  private static CallFailure failureOf(CompletionStage<PeerResponse> call) {
    CompletableFuture<Throwable> failure =
        call.handle((answer, thrown) -> thrown).toCompletableFuture();
    assertThat(failure).succeedsWithin(PATIENCE).as("the failure of the call").isNotNull();
    return CallFailure.of(failure.join());
  }

  private static Member peerAt(int port) {
    return new Member(1, "127.0.0.1", port);
  }

  private static Sender sender(int id) {
    return new Sender(
        "contract", Sender.CURRENT_PROTOCOL_VERSION, id, new Incarnation(-id, 2, 3), MEMBERS);
  }

  private final class Peer implements PeerRequestHandler {
    @Override
    public CompletionStage<PeerResponse> handle(PeerRequest request) {
      received.add(request);
      return response;
    }

    @Override
    public CompletionStage<Boolean> hearLastWords(TransferToken token) {
      return CompletableFuture.completedStage(false);
    }

    @Override
    public Refusal refuse(Refusal.Reason reason, String detail) {
      return new Refusal(PEER, reason, detail);
    }
  }
}

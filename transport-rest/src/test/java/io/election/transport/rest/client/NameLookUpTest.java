package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Member;
import io.election.api.internal.HostAddress;
import io.election.api.transport.CallFailure;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.LastWords;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import io.election.fixtures.Awaiting;
import io.election.transport.rest.Nodes;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rule S3 for names: a name server that does not answer delays the peer it is asked for only. */
@QuarkusTest
@WithTestResource(NameLookUpTest.SilentNameServer.class)
@Timeout(60)
class NameLookUpTest {

  private static final Duration NEVER = Duration.ofMinutes(1);

  private static final HeartbeatRequest HEARTBEAT =
      new HeartbeatRequest(Nodes.NODE_1, 5, 4, Set.of(), "a6", Nodes.PROMISE);

  @Inject PeerTransportFactory factory;

  /** Reads queries and never answers. */
  public static final class SilentNameServer implements QuarkusTestResourceLifecycleManager {

    private DatagramSocket socket;
    private Path hosts;

    @Override
    public Map<String, String> start() {
      try {
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        // So that the test fails, and does not hang, if names are looked up in another way.
        socket.setSoTimeout(30_000);
        hosts = Files.createTempFile("hosts", "");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      moveTo("127.0.0.9");
      return Map.of(
          "quarkus.vertx.resolver.servers",
          "127.0.0.1:" + socket.getLocalPort(),
          "quarkus.vertx.resolver.hosts-path",
          hosts.toString());
    }

    @Override
    public void inject(TestInjector injector) {
      injector.injectIntoFields(this, new TestInjector.MatchesType(SilentNameServer.class));
    }

    /** As an operator edits {@code /etc/hosts}, in place. */
    void moveTo(String address) {
      try {
        Files.writeString(hosts, "127.0.0.1 localhost\n" + address + " moving.example\n");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void awaitQuery() throws IOException {
      socket.receive(new DatagramPacket(new byte[512], 512));
    }

    @Override
    public void stop() {
      socket.close();
    }
  }

  SilentNameServer nameServer;

  @Test
  void aNameThatIsNotResolvedDelaysNoOtherPeer() throws Exception {
    Member lost = new Member(3, "node-3.example", 7103);
    try (LoopbackServer server = LoopbackServer.start();
        PeerTransport transport =
            factory.open(
                new TransportSettings(
                    1,
                    List.of(server.asMember(2), lost),
                    NEVER,
                    NEVER,
                    PeerSecurity.NONE,
                    LastWords.OFF))) {
      CompletionStage<PeerResponse> waiting = transport.send(lost, HEARTBEAT);
      nameServer.awaitQuery();
      for (int i = 0; i < 20; i++) {
        CompletionStage<PeerResponse> answer = transport.send(server.asMember(2), HEARTBEAT);
        server
            .nextCall()
            .answer(
                200,
                "application/json",
                "{"
                    + Nodes.NODE_2_FIELDS
                    + ",\"term\":5,\"accepted\":true,\"priority\":1,\"promisedNanos\":500}");
        assertThat(answer.toCompletableFuture().get().sender().nodeId()).isEqualTo(2);
      }
      assertThat(waiting.toCompletableFuture()).isNotDone();
    }
  }

  /** Rule M7. The name server never knows this name. */
  @Test
  void theLastGoodAddressServesUntilALookUpLacksIt() throws Exception {
    List<CompletableFuture<InetAddress>> lookups = new CopyOnWriteArrayList<>();
    HostAddress host =
        new HostAddress(
            "peer.example",
            () -> {
              lookups.add(new CompletableFuture<>());
              return lookups.get(lookups.size() - 1);
            });
    AtomicLong clock = new AtomicLong();
    Duration timeout = Duration.ofSeconds(2);
    Vertx vertx = new PeerEventLoop().start();
    try (LoopbackServer server = LoopbackServer.start()) {
      Member peer = new Member(2, "peer.example", server.port());
      TransportSettings settings =
          new TransportSettings(
              1, List.of(peer), timeout, timeout, PeerSecurity.NONE, LastWords.OFF);
      try (PeerClient client =
          new PeerClient(vertx, peer, host, clock::get, settings, Optional.empty())) {
        assertThat(CallFailure.of(catchThrowable(call(client)::join)))
            .isEqualTo(CallFailure.UNKNOWN_HOST);
        lookups.get(0).complete(InetAddress.getLoopbackAddress());

        for (int i = 0; i < 3; i++) {
          CompletableFuture<?> answer = call(client);
          LoopbackServer.Call heard = server.nextCall();
          assertThat(heard.head()).containsIgnoringCase("host: " + peer.address());
          heard.answer(200, "application/json", "{}");
          answer.join();
          lookups.get(1).completeExceptionally(new UnknownHostException());
        }
        assertThat(lookups).as("a peer that answers needs no look-up for each call").hasSize(2);

        clock.set(Duration.ofSeconds(5).toNanos());
        InetAddress moved = InetAddress.getByAddress(new byte[] {127, 0, 0, 9});
        Awaiting.await(
            "a call goes to the new address, where nobody listens",
            () -> {
              lookups.forEach(lookup -> lookup.complete(moved));
              CompletableFuture<?> answer = call(client);
              Awaiting.await(
                  "the call ends",
                  () -> {
                    server.answerWaiting();
                    return answer.isDone();
                  });
              return answer.isCompletedExceptionally();
            });
      }
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  private static CompletableFuture<?> call(PeerClient client) {
    return client.options("/", new CompletableFuture<>()).subscribeAsCompletionStage();
  }

  @Test
  void aMemberThatMovesInTheHostsFileIsFoundWhereItIs() throws Exception {
    try (LoopbackServer server = LoopbackServer.start()) {
      Member moving = new Member(2, "moving.example", server.asMember(2).port());
      try (PeerTransport transport =
          factory.open(
              new TransportSettings(
                  1, List.of(moving), NEVER, NEVER, PeerSecurity.NONE, LastWords.OFF))) {
        assertThat(transport.send(moving, HEARTBEAT))
            .failsWithin(Duration.ofSeconds(30))
            .withThrowableThat()
            .withCauseInstanceOf(ConnectException.class);

        nameServer.moveTo("127.0.0.1");
        transport.send(moving, HEARTBEAT);

        assertThat(server.nextCall()).isNotNull();
      }
    }
  }
}

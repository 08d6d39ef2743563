package io.election.transport.rest.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Member;
import io.election.api.transport.LastWords;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.TransportSettings;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.tls.BaseTlsConfiguration;
import io.quarkus.tls.TlsConfiguration;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.net.SSLOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A TLS handshake with a busy peer outlasts its call, so that it serves a later one (rule M6). */
@QuarkusTest
class SlowHandshakeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The most calls that begin while one handshake is pending. */
  private static final int CALLS = 3 * CallSpacing.MOST_CALLS;

  private static final TlsConfiguration IMPATIENT =
      new BaseTlsConfiguration() {
        @Override
        public SSLOptions getSSLOptions() {
          return new SSLOptions()
              .setSslHandshakeTimeout(1)
              .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
      };

  @Test
  void handshakesOutlastTheirCallsAndLeaveRoomForLaterOnes() throws IOException {
    Vertx vertx = new PeerEventLoop().start();
    try (ServerSocket mute = new ServerSocket(0, CALLS, InetAddress.getLoopbackAddress());
        PeerClient client = clientOf(vertx, mute.getLocalPort())) {
      List<CompletableFuture<PeerClient.Answer>> calls =
          Stream.generate(() -> client.options("/", new CompletableFuture<>()))
              .limit(CALLS)
              .map(Uni::subscribeAsCompletionStage)
              .toList();

      for (CompletableFuture<PeerClient.Answer> call : calls) {
        assertThatThrownBy(() -> call.get(1, TimeUnit.MINUTES))
            .hasStackTraceContaining("handshake timed out after 3000ms");
      }
      try (Socket peer = mute.accept()) {
        assertThat(new String(peer.getInputStream().readAllBytes(), ISO_8859_1))
            .as("the hello, whose length must differ from a client's (rule N31)")
            .contains("http/1.1");
      }
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  private static PeerClient clientOf(Vertx vertx, int port) {
    Member peer = new Member(2, "127.0.0.1", port);
    PeerSecurity none = new PeerSecurity(Optional.empty(), Optional.empty());
    return new PeerClient(
        vertx,
        peer,
        PeerClient.hostOf(vertx, peer),
        System::nanoTime,
        new TransportSettings(1, List.of(peer), TIMEOUT, TIMEOUT, none, LastWords.OFF),
        Optional.of(IMPATIENT));
  }
}

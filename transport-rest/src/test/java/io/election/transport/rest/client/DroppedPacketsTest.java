package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Member;
import io.election.api.transport.LastWords;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.TransportSettings;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A member that drops packets is left with few attempts to connect, however long that lasts. */
@QuarkusTest
@EnabledOnOs(OS.LINUX)
class DroppedPacketsTest {

  private static final Duration TIMEOUT = Duration.ofMillis(30);
  private static final int CALLS = 30;

  @Test
  void anAttemptToConnectEndsWithItsCall() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    Vertx vertx = new PeerEventLoop().start();
    // Linux drops each SYN while the backlog, which holds two connections here, is full.
    try (ServerSocket deaf = new ServerSocket(0, 1, loopback);
        Socket first = new Socket(loopback, deaf.getLocalPort());
        Socket second = new Socket(loopback, deaf.getLocalPort());
        PeerClient client = clientOf(vertx, deaf.getLocalPort())) {
      assertThat(List.of(first, second)).allMatch(Socket::isConnected);

      for (int call = 0; call < CALLS; call++) {
        assertThatThrownBy(
                () ->
                    client
                        .options("/", new CompletableFuture<>())
                        .await()
                        .atMost(Duration.ofMinutes(1)))
            .hasMessageMatching("(?is).*(timeout|timed out).*");
      }

      assertThat(attemptsTo(deaf.getLocalPort())).isLessThanOrEqualTo(CallSpacing.MOST_CALLS);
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
        Optional.empty());
  }

  /** Counts the sockets in the state SYN-SENT. */
  private static long attemptsTo(int port) throws IOException {
    String attempt = String.format(Locale.ROOT, ":%04X 02 ", port);
    long count = 0;
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      if (Files.exists(table)) {
        count += Files.readAllLines(table).stream().filter(line -> line.contains(attempt)).count();
      }
    }
    return count;
  }
}

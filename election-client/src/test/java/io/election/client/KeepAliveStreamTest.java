package io.election.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse.KeptAlive;
import io.election.api.named.Operation;
import io.election.client.KeepAliveStream.Answer;
import io.election.fixtures.nodes.HeardRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** K12: when a session uses its stream, and when it goes back to requests. */
@Timeout(60)
class KeepAliveStreamTest {

  private static final UUID ID = UUID.randomUUID();
  private static final KeepAlive PLAIN = new KeepAlive(ID, 7, 1, List.of(), 0, 750);
  private static final Duration LONG = Duration.ofMinutes(1);

  /** The text {@code {"op":0,"event":1}} in two frames. */
  private static final String ANSWER = "01087b226f70223a302c" + "800a226576656e74223a317d";

  @AutoClose
  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  private final URI url = URI.create("http://localhost:" + server.getLocalPort());
  @AutoClose private final KeepAliveStream stream = new KeepAliveStream();

  KeepAliveStreamTest() throws IOException {}

  @Test
  void newLeaderGetsRequestsForAboutOneLease() {
    assertThat(requestsUntilReserved()).isEqualTo(KeepAliveStream.REQUESTS_BEFORE_STREAM);
    assertThat(stream.reserve(url, PLAIN)).as("a second keep-alive at once").isFalse();
  }

  @Test
  void operationsOtherNodesAndOtherIncarnationsGetRequests() {
    for (int i = 0; i < KeepAliveStream.REQUESTS_BEFORE_STREAM; i++) {
      stream.requestAnswered(url, PLAIN);
    }
    KeepAlive later = new KeepAlive(ID, 8, 1, List.of(), 0, 750);

    assertThat(
            stream.reserve(
                url, new KeepAlive(ID, 7, 1, List.of(new Operation.Withdraw(1)), 0, 750)))
        .isFalse();
    assertThat(stream.reserve(URI.create("http://localhost:1"), PLAIN)).isFalse();
    assertThat(stream.reserve(url, later)).isFalse();
    stream.requestAnswered(url, later);
    assertThat(stream.reserve(url, later)).isFalse();
  }

  @Test
  void olderNodeIsAskedForAStreamRarely() throws Exception {
    FutureTask<Answer> call = exchange(LONG, LONG);
    try (Socket node = server.accept()) {
      HeardRequest.read(node);
      node.getOutputStream().write("HTTP/1.1 404 Not Found\r\n\r\n".getBytes(UTF_8));

      assertThat(call.get()).isNull();
      assertThat(node.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(requestsUntilReserved()).isEqualTo(KeepAliveStream.REQUESTS_AFTER_FAILURE);
  }

  @Test
  void handshakeWithoutAnswerLeavesTimeForARequest() throws Exception {
    assertThat(exchange(Duration.ofMillis(20), LONG.multipliedBy(2)).get()).isNull();
  }

  /** A close frame, a ping, a masked frame, lengths out of range, and a text that is no answer. */
  @ParameterizedTest
  @ValueSource(
      strings = {"8800", "8900", "8180", "817f0000000000100001", "817fffffffffffffffff", "81017b"})
  void streamThatEndsIsOpenedAgainAfterOneRequest(String frame) throws Exception {
    FutureTask<Answer> call = exchange(LONG, LONG);
    try (Socket node = upgrade()) {
      answer(node, ANSWER);
      assertThat(call.get()).isEqualTo(new Answer(new KeptAlive(0, 1, List.of()), ""));

      call = exchange(LONG, LONG);
      answer(node, frame);

      assertThat(call.get()).isNull();
      assertThat(node.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(requestsUntilReserved()).isEqualTo(1);
  }

  @Test
  void silentStreamFailsLikeARequestAndIsNotUsedAgain() throws Exception {
    FutureTask<Answer> call = exchange(LONG, LONG);
    try (Socket node = upgrade()) {
      answer(node, ANSWER);
      assertThat(call.get()).isNotNull();

      assertThatThrownBy(exchange(Duration.ZERO, Duration.ofMillis(20))::get)
          .hasCauseInstanceOf(NodeException.class)
          .hasMessageContaining("no answer within 20 ms");
    }
    assertThat(requestsUntilReserved()).isEqualTo(KeepAliveStream.REQUESTS_AFTER_FAILURE);
  }

  @Test
  void closingEndsTheConnection() throws Exception {
    FutureTask<Answer> call = exchange(LONG, LONG);
    try (Socket node = upgrade()) {
      answer(node, ANSWER);
      assertThat(call.get()).isNotNull();

      stream.close();

      assertThat(node.getInputStream().read()).isEqualTo(-1);
      assertThat(stream.reserve(url, PLAIN)).isFalse();
    }
  }

  private int requestsUntilReserved() {
    int requests = 0;
    while (requests < 1_000 && !stream.reserve(url, PLAIN)) {
      stream.requestAnswered(url, PLAIN);
      requests++;
    }
    return requests;
  }

  private FutureTask<Answer> exchange(Duration wait, Duration patience) {
    requestsUntilReserved();
    long waitEnd = System.nanoTime() + wait.toNanos();
    FutureTask<Answer> call =
        new FutureTask<>(
            () -> stream.exchange(url, () -> null, NodeAccess.ANONYMOUS, PLAIN, waitEnd, patience));
    new Thread(call).start();
    return call;
  }

  private Socket upgrade() throws Exception {
    Socket node = server.accept();
    String key = HeardRequest.read(node).header("Sec-WebSocket-Key");
    byte[] hash =
        MessageDigest.getInstance("SHA-1")
            .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(UTF_8));
    String accept = "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(hash);
    node.getOutputStream().write(("HTTP/1.1 101 OK\r\n" + accept + "\r\n\r\n").getBytes(UTF_8));
    return node;
  }

  /** Reads one short frame with its mask, and writes these bytes. */
  private static void answer(Socket node, String hex) throws IOException {
    InputStream in = node.getInputStream();
    in.skipNBytes(4 + (in.readNBytes(2)[1] & 0x7f));
    node.getOutputStream().write(HexFormat.of().parseHex(hex));
  }
}

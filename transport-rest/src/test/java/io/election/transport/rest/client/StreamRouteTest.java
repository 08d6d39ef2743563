package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.transport.rest.server.RecordingHandler;
import io.election.transport.stream.StreamTransport;
import io.election.transport.stream.UpgradeDeclinedException;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class StreamRouteTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void noOtherPathOfTheApplicationLeadsToTheTransport() {
    try (StreamTransport node = open(1, "/api");
        StreamTransport replica = open(2, "/api");
        StreamTransport plainMember = open(3, "");
        StreamTransport misdirected = open(4, "/api/election")) {
      Member address = serve(node, "/api", true);

      assertThat(ask(replica, address)).succeedsWithin(PATIENCE);
      assertThat(ask(plainMember, address)).succeedsWithin(PATIENCE);
      assertThat(ask(misdirected, address))
          .failsWithin(PATIENCE)
          .withThrowableThat()
          .withCauseInstanceOf(UpgradeDeclinedException.class);
    }
  }

  @Test
  void memberIsAnsweredWhileTheHttpServerIsBusy() {
    CompletableFuture<Void> isBusy = new CompletableFuture<>();
    CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    try (StreamTransport node = open(1, "");
        StreamTransport member = open(2, "")) {
      Member address = serve(node, "", true);
      assertThat(ask(member, address)).succeedsWithin(PATIENCE);
      vertx.runOnContext(
          now -> {
            isBusy.complete(null);
            mayGoOn.join();
          });
      isBusy.join();

      assertThat(ask(member, address)).succeedsWithin(PATIENCE);
    } finally {
      mayGoOn.complete(null);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Accept: */*, true, 101",
    "X-Forwarded-For: 192.0.2.1, true, 403",
    "X-Forwarded-For: 192.0.2.1, false, 101",
    "Origin: http://page.example, false, 403",
    "Sec-Fetch-Site: cross-site, false, 403"
  })
  void browsersAreRefusedAndProxiesWhereOnlyThisMachineIsTrusted(
      String header, boolean isLocalOnly, int status) throws IOException {
    String request =
        String.join(
            "\r\n",
            "GET /raft/v1/stream HTTP/1.1",
            "Host: localhost",
            "Connection: upgrade",
            "Upgrade: election-stream/1",
            "X-Election-Stream: from=2 to=1 nonce=" + "0".repeat(32) + " proof=none",
            header,
            "\r\n");
    try (StreamTransport node = open(1, "");
        Socket socket =
            new Socket(InetAddress.getLoopbackAddress(), serve(node, "", isLocalOnly).port())) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

      assertThat(socket.getInputStream().readNBytes(12))
          .asString(StandardCharsets.US_ASCII)
          .isEqualTo("HTTP/1.1 " + status);
    }
  }

  private static StreamTransport open(int id, String prefix) {
    StreamTransport transport =
        StreamTransport.open(
            TestNode.settings(id),
            TestNode.withoutPort(new RecordingHandler()),
            prefix,
            InetAddress::getAllByName);
    transport.prepare();
    return transport;
  }

  private Member serve(StreamTransport node, String prefix, boolean isLocalOnly) {
    Router router = Router.router(vertx);
    StreamRoute route = new StreamRoute();
    route.install(router);
    route.serve(node, prefix, isLocalOnly);
    int port =
        vertx
            .createHttpServer()
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    return new Member(1, "127.0.0.1", port);
  }

  private static CompletionStage<NamedResponse> ask(StreamTransport caller, Member node) {
    return caller.sendNamed(node, "", new NamedRequest.Resignation("a", "id", "i"), PATIENCE);
  }
}

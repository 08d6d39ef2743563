package io.election.http.named;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Registration;
import io.election.api.named.ElectionChange;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.quarkus.vertx.http.runtime.filters.GracefulShutdownFilter;
import io.quarkus.vertx.http.runtime.filters.QuarkusRequestWrapper;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The handshake behind the filter with which Quarkus waits for requests at a shutdown. */
@Timeout(60)
class SessionStreamTest {

  private static final String HANDSHAKE =
      String.join(
          "\r\n",
          "GET / HTTP/1.1",
          "Host: localhost",
          "Connection: Upgrade",
          "Upgrade: websocket",
          "Sec-WebSocket-Version: 13",
          "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
          "\r\n");

  private final Vertx vertx = Vertx.vertx();
  private final GracefulShutdownFilter requests = new GracefulShutdownFilter();

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void aNodeWithoutAShutdownTimeoutTakesTheHandshake() throws IOException {
    assertThat(handshake(Map.of())).startsWith("HTTP/1.1 101");
  }

  @Test
  void aHandshakeDoesNotDelayAGracefulShutdown() throws IOException {
    handshake(Map.of("quarkus.shutdown.timeout", "30s"));

    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    requests.shutdown(() -> ended.complete(true));

    assertThat(ended).succeedsWithin(Duration.ofSeconds(20));
  }

  /** Returns the status line, and closes the connection. */
  private String handshake(Map<String, String> keys) throws IOException {
    Config config =
        new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(keys, "", 1)).build();
    Router router = Router.router(vertx);
    router.route().handler(context -> open(context, config));
    requests.next(router);
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> requests.handle(new QuarkusRequestWrapper(request, null)))
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      client.getOutputStream().write(HANDSHAKE.getBytes(US_ASCII));
      return new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
          .readLine();
    }
  }

  private static void open(RoutingContext context, Config config) {
    SessionStream.open(context, new UnaskedNode(), () -> "1.1", "", UUID.randomUUID(), config)
        .subscribe()
        .with(
            refusal -> {
              if (refusal != null) {
                context.response().setStatusCode(refusal.getStatus()).end();
              }
            });
  }

  private static final class UnaskedNode implements NamedRequestHandler {

    @Override
    public CompletionStage<NamedResponse> handle(String principal, NamedRequest request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Registration watch(Consumer<? super ElectionChange> watcher) {
      throw new UnsupportedOperationException();
    }
  }
}

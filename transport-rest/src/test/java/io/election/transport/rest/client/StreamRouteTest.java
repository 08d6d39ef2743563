package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.transport.rest.server.RecordingHandler;
import io.election.transport.stream.StreamTransport;
import io.election.transport.stream.UpgradeDeclinedException;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StreamRouteTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Vertx vertx = Vertx.vertx();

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
      Member address = serve(node, "/api");

      assertThat(ask(replica, address)).succeedsWithin(PATIENCE);
      assertThat(ask(plainMember, address)).succeedsWithin(PATIENCE);
      assertThat(ask(misdirected, address))
          .failsWithin(PATIENCE)
          .withThrowableThat()
          .withCauseInstanceOf(UpgradeDeclinedException.class);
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

  private Member serve(StreamTransport node, String prefix) {
    Router router = Router.router(vertx);
    StreamRoute route = new StreamRoute();
    route.install(router);
    route.serve(node, prefix);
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

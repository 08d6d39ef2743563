package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HandOverAnswersTest {

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient();
  private final HandOverAnswers answers = new HandOverAnswers();

  @AfterEach
  void close() throws Exception {
    resultOf(vertx.close());
  }

  @Test
  void stopWaitsUntilARequestForAHandOverIsAnswered() throws Exception {
    RoutingContext request = openRequest("/api/election/transfer");

    CompletableFuture<Void> answered = answers.answered();
    assertThat(answered).isNotDone();

    resultOf(request.end());
    answered.get();
    assertThat(answers.answered()).isDone();
  }

  @Test
  void stopDoesNotWaitForOtherRequests() throws Exception {
    openRequest("/api/orders");

    assertThat(answers.answered()).isDone();
  }

  private RoutingContext openRequest(String path) throws Exception {
    CompletableFuture<RoutingContext> received = new CompletableFuture<>();
    Router router = Router.router(vertx);
    router.route().handler(received::complete);
    answers.install(router);
    int port =
        resultOf(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
            .actualPort();
    HttpClientRequest request = resultOf(client.request(HttpMethod.POST, port, "127.0.0.1", path));
    resultOf(request.end());
    return received.get();
  }

  private static <T> T resultOf(Future<T> future) throws InterruptedException, ExecutionException {
    return future.toCompletionStage().toCompletableFuture().get();
  }
}

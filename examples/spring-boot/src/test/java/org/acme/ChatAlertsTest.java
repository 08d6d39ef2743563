package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeScheduler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@SpringBootTest(properties = "chat.timeout=3s")
@AutoConfigureFakeScheduler
@ExtendWith(OutputCaptureExtension.class)
class ChatAlertsTest {

  private static final Instant DUE = Instant.parse("2030-01-01T05:00:00Z");
  private static final List<JsonNode> POSTS = new CopyOnWriteArrayList<>();

  private static HttpServer chat;
  private static volatile boolean answers;

  @Autowired FakeScheduler scheduler;

  @DynamicPropertySource
  static void startChat(DynamicPropertyRegistry properties) throws IOException {
    chat = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    chat.createContext(
        "/secret-hook",
        exchange -> {
          POSTS.add(JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes()));
          if (answers) {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
          }
        });
    chat.start();
    properties.add(
        "chat.web-hook", () -> "http://127.0.0.1:" + chat.getAddress().getPort() + "/secret-hook");
  }

  @AfterAll
  static void stopChat() {
    chat.stop(0);
  }

  @BeforeEach
  void emptyChat() {
    POSTS.clear();
    answers = true;
  }

  @Test
  void failureIsPostedAsPlainText() {
    var failure = new IllegalStateException("no customer \"Zoë\",\n\"channel\": <!here> & \\");
    scheduler
        .job("import")
        .cron("0 0 5 * * *")
        .schedule(
            () -> {
              throw failure;
            });

    assertThatThrownBy(() -> scheduler.fire("import", DUE)).isSameAs(failure);

    assertThat(POSTS).hasSize(1);
    assertThat(POSTS.getFirst().propertyNames()).containsExactlyInAnyOrder("text", "mrkdwn");
    assertThat(POSTS.getFirst().get("text").asString())
        .contains("import failed in its run of " + DUE)
        .endsWith("no customer \"Zoë\",\n\"channel\": &lt;!here&gt; &amp; \\");
  }

  @Test
  void failureThatIsRetriedIsNotPosted() {
    var failure = new IllegalStateException("busy");

    scheduler.send(new JobFailed("export", DUE, 1, Duration.ZERO, failure, true, DUE));

    assertThat(POSTS).isEmpty();
  }

  @Test
  void postToASilentChatEndsWithAWarning(CapturedOutput log) {
    answers = false;

    scheduler.send(new JobMissed("export", DUE, DUE, 1, "it was too late", DUE));

    assertThat(log).contains("the chat did not take an alert").doesNotContain("secret-hook");
  }
}

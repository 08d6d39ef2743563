package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.election.client.EventReader.Event;
import io.election.client.NodeException.Problem;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventReaderTest {

  private static final String PATH = "/election/events";

  @AutoClose private ScriptedNode node;

  @BeforeEach
  void startNode() throws IOException {
    node = new ScriptedNode();
  }

  @Test
  void eventsComeOneByOneWithoutTheComments() throws Exception {
    node.streams(
        PATH,
        """
        : hello

        event: leader-changed
        id: 8.1
        data: {"term":8,
        data:"leaderId":2}

        retry: 5

        event:lost
        data

        """);
    try (EventReader stream = open()) {
      assertThat(stream.next())
          .isEqualTo(new Event("leader-changed", "8.1", "{\"term\":8,\n\"leaderId\":2}"));
      assertThat(stream.next()).isEqualTo(new Event("lost", "", ""));

      node.sends("data: more\r\n\r\n");
      assertThat(stream.next()).isEqualTo(new Event("message", "", "more"));

      node.endsStreams();
      assertThat(stream.next()).isNull();
    }
  }

  @Test
  void closingEndsAReadingThatIsUnderWay() throws Exception {
    node.streams(PATH, ": hello\n\n");
    EventReader stream = open();
    CompletableFuture<Object> read =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return String.valueOf(stream.next());
              } catch (IOException closed) {
                return closed;
              }
            });

    stream.close();

    assertThat(read.get(30, TimeUnit.SECONDS)).isNotNull();
  }

  @Test
  void whatIsNoStreamIsRefused() {
    node.answers("/election/work", 200, "{}");

    assertThat(failure(URI.create(node.url()), PATH))
        .returns(Problem.NOT_OFFERED, NodeException::problem);
    assertThat(failure(URI.create(node.url()), "/election/work"))
        .returns("HTTP 200 and no events", NodeException::reason);
  }

  @Test
  void whoDoesNotListenRefusesTheConnection() throws IOException {
    URI nobody = URI.create(ScriptedNodes.nobody());

    assertThat(failure(nobody, PATH))
        .hasMessage(nobody + ": connection refused")
        .returns(Problem.NO_ANSWER, NodeException::problem);
  }

  private static NodeException failure(URI url, String path) {
    return catchThrowableOfType(
        NodeException.class, () -> EventReader.open(url, path, NodeAccess.ANONYMOUS));
  }

  private EventReader open() throws IOException, InterruptedException {
    return EventReader.open(URI.create(node.url()), PATH, NodeAccess.ANONYMOUS);
  }
}

package io.election.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.cli.Ran;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.io.IOException;
import java.net.URI;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class WatchCommandTest {

  private static final String FOLLOWS_NODE_1 =
      event("leader-changed", "8.4", "{\"term\":8,\"leaderId\":1,\"reason\":\"\"}");

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();

  @Test
  void whoLeadsComesFirstAndThenEveryChangeAlsoAfterTheConnectionWasLost() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.following(2, 8, 1, nobody()))
            .streams("/election/events", FOLLOWS_NODE_1);
    try (RunningWatch watch = RunningWatch.start("--url", node.url())) {
      assertThat(watch.nextLine()).matches("[0-9:.]{12}  node 1 leads in term 8");

      watch.awaitStream(node);
      node.sends(
          event("leader-lost", "8.5", "{\"term\":8,\"leaderId\":null,\"reason\":\"not heard\"}"));
      assertThat(watch.nextLine()).endsWith("  node 2 has no leader: not heard");

      node.streams(
          "/election/events",
          event("leader-changed", "9.6", "{\"term\":9,\"leaderId\":3,\"reason\":\"\"}"));
      node.endsStreams();
      assertThat(watch.nextLine()).endsWith("  node 2 does not answer: it ended the connection");
      assertThat(watch.nextLine()).endsWith("  node 2 answers");
      assertThat(watch.nextLine()).endsWith("  node 3 leads in term 9");
    }
  }

  @Test
  void jsonIsAnObjectALineWithEveryEventAsTheNodeToldIt() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.following(2, 8, 1, nobody()))
            .streams("/election/events", FOLLOWS_NODE_1);
    try (RunningWatch watch = RunningWatch.start("--json", "--url", node.url())) {
      JsonNode connected = new ObjectMapper().readTree(watch.nextLine());
      assertThat(connected.get("event").asText()).isEqualTo("connected");
      assertThat(connected.get("nodeId").asInt()).isEqualTo(2);

      JsonNode told = new ObjectMapper().readTree(watch.nextLine());
      assertThat(told.get("url").asText()).isEqualTo(node.url());
      assertThat(told.get("nodeId").asInt()).isEqualTo(2);
      assertThat(told.get("event").asText()).isEqualTo("leader-changed");
      assertThat(told.get("id").asText()).isEqualTo("8.4");
      assertThat(told.get("term").asLong()).isEqualTo(8);
      assertThat(told.get("leaderId").asInt()).isEqualTo(1);

      node.endsStreams();
      assertThat(new ObjectMapper().readTree(watch.nextLine()).get("event").asText())
          .isEqualTo("disconnected");
    }
  }

  @Test
  void whenNobodyAnswersAtTheStartTheExitCodeIsFive() throws Exception {
    Ran ran = Ran.election("watch", "--url", ScriptedNodes.nobody());

    assertThat(ran.exitCode()).isEqualTo(5);
    assertThat(ran.err()).startsWith("election: no node answered");
  }

  @Test
  void leaderThatNoStreamTellsOfIsListenedTo() throws Exception {
    ScriptedNode leader =
        nodes
            .node()
            .says(ScriptedNodes.leading(3, 9))
            .streams(
                "/election/events",
                event("leadership-acquired", "9.1", "{\"term\":9,\"leaderId\":3,\"reason\":\"\"}"));
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.following(2, 8, 1, nobody()))
            .streams("/election/events", FOLLOWS_NODE_1);
    try (RunningWatch watch = RunningWatch.start("--url", node.url())) {
      assertThat(watch.nextLine()).endsWith("  node 1 leads in term 8");
      watch.awaitStream(node);

      node.says(ScriptedNodes.following(2, 9, 3, leader.authority()));

      String line = watch.nextLine();
      while (!line.contains(" leads in term ")) {
        line = watch.nextLine();
      }
      assertThat(line).endsWith("  node 3 leads in term 9");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void streamWhoseFirstEventIsLateIsKept(boolean isLeaderGiven) throws Exception {
    ScriptedNode leader =
        nodes.node().says(ScriptedNodes.leading(1, 8)).streams("/election/events", ":\n\n");
    ScriptedNode follower =
        nodes
            .node()
            .says(ScriptedNodes.following(2, 8, 1, leader.authority()))
            .streams("/election/events", ":\n\n");
    String url = (isLeaderGiven ? leader : follower).url();
    try (RunningWatch watch = RunningWatch.start("--json", "--url", url)) {
      watch.awaitStream(leader);
      long lookUps = requests(leader, "/election");
      Awaitility.await().forever().until(() -> requests(leader, "/election") >= lookUps + 4);
      assertThat(requests(leader, "/election/events")).isOne();

      leader.sends(FOLLOWS_NODE_1);

      for (String line = watch.nextLine();
          !line.contains("leader-changed");
          line = watch.nextLine()) {
        assertThat(line).doesNotContain("it has not told");
      }
    }
  }

  @Test
  void streamThatMissesANewLeaderIsReplaced() throws Exception {
    ScriptedNode node =
        nodes.node().says(ScriptedNodes.leading(1, 8)).streams("/election/events", FOLLOWS_NODE_1);
    try (RunningWatch watch = RunningWatch.start("--json", "--url", node.url())) {
      assertThat(watch.nextLine()).contains("\"connected\"");
      assertThat(watch.nextLine()).contains("leader-changed");

      node.says(ScriptedNodes.leading(1, 9));

      assertThat(watch.nextLine()).contains("it has not told of the leader of term 9");
      assertThat(watch.nextLine()).contains("\"connected\"");
    }
  }

  private static long requests(ScriptedNode node, String path) {
    return node.heard().stream()
        .filter(each -> each.head().startsWith("GET " + path + " "))
        .count();
  }

  private static String nobody() throws IOException {
    return URI.create(ScriptedNodes.nobody()).getAuthority();
  }

  private static String event(String name, String id, String data) {
    return "event: %s\nid: %s\ndata: %s\n\n".formatted(name, id, data);
  }
}

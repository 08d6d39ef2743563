package io.election.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.Ran;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code transfer} and {@code resign}. */
class HandOverCommandTest {

  private static final String NODE_3_LEADS = "{\"leaderId\":3,\"term\":9}";

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();

  @Test
  void theTargetMayBeAnArgumentAsInTheConsole() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.leading(1, 8))
            .answers("/election/transfer", 200, "{\"leaderId\":3,\"term\":9}");

    assertThat(Ran.election("transfer", "3", "--url", node.url()).exitCode()).isZero();
    assertThat(node.orders()).containsExactly("/election/transfer {\"to\":3}");
  }

  @Test
  void theOneNodeThatIsNamedIsAskedAndTheNewLeaderTold() throws Exception {
    ScriptedNode node = nodes.node().answers("/election/transfer", 200, NODE_3_LEADS);

    Ran ran = Ran.election("transfer", "--to", "3", "--url", node.url());

    assertThat(ran.out()).isEqualToIgnoringNewLines("node 3 leads in term 9");
    assertThat(ran.err()).isEmpty();
    assertThat(ran.exitCode()).isZero();
    assertThat(node.orders()).containsExactly("/election/transfer {\"to\":3}");
  }

  @Test
  void withoutATargetTheNodeChooses() throws Exception {
    ScriptedNode node = nodes.node().answers("/election/transfer", 200, NODE_3_LEADS);

    assertThat(Ran.election("transfer", "--url", node.url()).exitCode()).isZero();
    assertThat(node.orders()).containsExactly("/election/transfer {}");
  }

  @Test
  void leaderThatDrainsIsAskedAmongSeveralNodes() throws Exception {
    ScriptedNode leader = answering(ScriptedNodes.draining(2, 8), "resign", 200, NODE_3_LEADS);
    ScriptedNode follower = nodes.node().says(ScriptedNodes.following(1, 8, 2, leader.authority()));

    Ran ran = Ran.election("resign", "--url", follower.url(), "--url", leader.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(leader.orders()).containsExactly("/election/resign {}");
  }

  @Test
  void slowFirstConnectionDoesNotEndTheCommand() throws Exception {
    ScriptedNode leader = nodes.node().answers("/election/resign", 200, NODE_3_LEADS);
    AtomicBoolean isFirst = new AtomicBoolean(true);
    leader.otherwise(
        request -> {
          if (isFirst.getAndSet(false)) {
            LockSupport.parkNanos(Duration.ofMillis(4_500).toNanos());
          }
          return new ScriptedNode.Answer(200, "application/json", ScriptedNodes.leading(2, 8));
        });

    Ran ran = Ran.election("resign", "--url", leader.url(), "--url", ScriptedNodes.nobody());

    assertThat(ran.exitCode()).as(ran.err()).isZero();
    assertThat(leader.orders()).containsExactly("/election/resign {}");
  }

  /** They are more than a search can reach on any machine. */
  @Test
  void everySilentNodeIsNamed() throws Exception {
    try (ServerSocket silent = silentSocket()) {
      List<String> urls =
          IntStream.range(10, 40)
              .mapToObj(node -> "http://127.0.0.1:" + silent.getLocalPort() + "/node-" + node)
              .toList();

      Ran ran =
          Ran.election(
              Stream.concat(Stream.of("resign"), urls.stream().map(url -> "--url=" + url))
                  .toArray(String[]::new));

      assertThat(ran.exitCode()).as(ran.err()).isEqualTo(5);
      assertThat(ran.err()).contains(urls);
    }
  }

  private static ServerSocket silentSocket() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @Test
  void resigningNamesNoTarget() throws Exception {
    ScriptedNode node = nodes.node().answers("/election/resign", 200, NODE_3_LEADS);

    Ran ran = Ran.election("resign", "--url", node.url());

    assertThat(ran.out()).isEqualToIgnoringNewLines("node 3 leads in term 9");
    assertThat(node.orders()).containsExactly("/election/resign {}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "resign"})
  void ofSeveralNodesTheOneThatLeadsIsAsked(String command) throws Exception {
    ScriptedNode leader = answering(ScriptedNodes.leading(2, 8), command, 200, NODE_3_LEADS);
    ScriptedNode follower = nodes.node().says(ScriptedNodes.following(1, 8, 2, leader.authority()));

    Ran ran =
        Ran.election(
            command,
            "--json",
            "--url",
            follower.url(),
            "--url",
            leader.url(),
            "--url",
            ScriptedNodes.nobody());

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out())
        .isEqualToIgnoringNewLines(
            "{\"url\":\"%s\",\"leaderId\":3,\"term\":9}".formatted(leader.url()));
    assertThat(follower.orders()).isEmpty();
    assertThat(leader.orders()).hasSize(1);
  }

  @Test
  void aLeaderThatWasNotNamedIsFoundThroughItsFollowers() throws Exception {
    ScriptedNode leader =
        nodes
            .node()
            .says(ScriptedNodes.leading(2, 8))
            .answers("/election/resign", 200, NODE_3_LEADS);
    String first = nodes.follower(1, 8, 2, leader.authority());
    String second = nodes.follower(3, 8, 2, leader.authority());

    assertThat(Ran.election("resign", "--url", first, "--url", second).exitCode()).isZero();
    assertThat(leader.orders()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "resign"})
  void aNodeThatDoesNotLeadSaysWhoDoes(String command) throws Exception {
    ScriptedNode node =
        answering(
            ScriptedNodes.following(1, 8, 2, "127.0.0.1:7102"),
            command,
            409,
            """
            {"status":409,"title":"Conflict","detail":"node 1 does not lead; node 2 at 127.0.0.1:7102 does",
             "leaderId":2,"leaderAddress":"127.0.0.1:7102"}""");

    Ran ran = Ran.election(command, "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err())
        .isEqualToIgnoringNewLines(
            "election: " + node.url() + ": node 1 does not lead; node 2 at 127.0.0.1:7102 does");
  }

  @Test
  void aNodeThatDoesNotLeadMayKnowNoLeaderEither() throws Exception {
    ScriptedNode node =
        nodes.node().answers("/election/resign", 409, "{\"leaderId\":null,\"leaderAddress\":null}");

    Ran ran = Ran.election("resign", "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.err()).endsWith(node.url() + ": does not lead, and knows no leader\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "resign"})
  void whenNobodyLeadsTheExitCodeIsFour(String command) throws Exception {
    ScriptedNode node = nodes.node().says(ScriptedNodes.standing(1, 8));

    Ran ran = Ran.election(command, "--url", node.url(), "--url", ScriptedNodes.nobody());

    assertThat(ran.exitCode()).isEqualTo(4);
    assertThat(ran.err()).startsWith("election: nobody leads");
    assertThat(node.orders()).isEmpty();
  }

  @Test
  void whenNobodyAnswersTheExitCodeIsFive() throws Exception {
    String one = ScriptedNodes.nobody();
    Ran ofOne = Ran.election("transfer", "--url", one);
    assertThat(ofOne.exitCode()).isEqualTo(5);
    assertThat(ofOne.err()).startsWith("election: " + one + ": connection refused");

    Ran ofTwo = Ran.election("resign", "--url", one, "--url", ScriptedNodes.nobody());
    assertThat(ofTwo.exitCode()).isEqualTo(5);
    assertThat(ofTwo.err()).startsWith("election: no node answered");
  }

  @Test
  void aTargetThatIsNoMemberIsWrongUsage() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .answers("/election/transfer", 404, "{\"detail\":\"node 9 is not a member: 1, 2, 3\"}");

    Ran ran = Ran.election("transfer", "--to", "9", "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err()).endsWith(node.url() + ": node 9 is not a member: 1, 2, 3\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "resign"})
  void aNodeThatDoesNotKnowTheRequestIsToldApartFromAnUnknownMember(String command)
      throws Exception {
    ScriptedNode node = nodes.node();

    Ran ran = Ran.election(command, "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err()).contains("does not offer /election/" + command);
  }

  @Test
  void whyItDidNotComeAboutIsToldInTheNodesOwnWords() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .answers(
                "/election/transfer", 504, "{\"detail\":\"node 3 is paused; node 1 leads on\"}");

    Ran ran = Ran.election("transfer", "--to", "3", "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err())
        .isEqualToIgnoringNewLines(
            "election: " + node.url() + ": node 3 is paused; node 1 leads on");
  }

  @Test
  void aRefusalWithoutWordsIsTheHttpStatus() throws Exception {
    ScriptedNode node = nodes.node().answers("/election/resign", 503, "<html>");

    assertThat(Ran.election("resign", "--url", node.url()).err()).endsWith(": HTTP 503\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "x", ""})
  void aTargetThatCanBeNoNodeIsRefusedBeforeAnybodyIsAsked(String target) throws Exception {
    ScriptedNode node = nodes.node();

    Ran ran = Ran.election("transfer", "--to", target, "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err().lines()).singleElement().asString().contains("node id");
    assertThat(node.orders()).isEmpty();
  }

  private ScriptedNode answering(String status, String command, int httpStatus, String body)
      throws IOException {
    return nodes.node().says(status).answers("/election/" + command, httpStatus, body);
  }
}

package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.election.api.Role;
import io.election.client.NodeException.Problem;
import io.election.client.WorkStream.Word;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import io.election.fixtures.nodes.SocketServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an application asks a node, and what it learns where that comes to nothing. */
@Timeout(60)
class NodeClientTest {

  private static final String NODE_3_LEADS = "{\"leaderId\":3,\"term\":9}";

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();
  private ScriptedNode node;
  private NodeClient client;

  @BeforeEach
  void startNode() throws IOException {
    node = nodes.node();
    client = NodeClient.of(URI.create(node.url()));
  }

  @Test
  void aNodeSaysWhatItKnows() throws Exception {
    node.says(ScriptedNodes.leading(2, 8));

    NodeStatus status = client.status();

    assertThat(status.role()).isEqualTo(Role.LEADER);
    assertThat(status.isLeader()).isTrue();
    assertThat(status.term()).isEqualTo(8);
    assertThat(status.members()).hasSize(2);
  }

  @Test
  void aLeaderHandsOver() throws Exception {
    node.answers("/election/transfer", 200, NODE_3_LEADS)
        .answers("/election/resign", 200, NODE_3_LEADS);

    assertThat(List.of(client.transfer(), client.transfer(3), client.resign()))
        .containsOnly(new NewLeader(3, 9));
    assertThat(node.orders())
        .containsExactly(
            "/election/transfer {}", "/election/transfer {\"to\":3}", "/election/resign {}");
  }

  @Test
  void eachRefusalHasItsProblemAndSaysWhichNodeItIsOf() {
    node.answers("/election/transfer", 404, "{\"detail\":\"node 9 is not a member\"}")
        .answers("/election/resign", 409, "{\"leaderId\":2}")
        .answers("/election/pause", 403, "{\"detail\":\"not you\"}");

    assertFails(Problem.UNKNOWN_MEMBER, "node 9 is not a member", () -> client.transfer(9));
    assertFails(Problem.NOT_LEADER, "does not lead, node 2 does", client::resign);
    assertFails(Problem.LOGIN_REFUSED, "not you", client::pause);
    assertFails(
        Problem.NOT_OFFERED,
        "does not offer /election/resume, it may be of an older version",
        client::resume);
    node.answers("/election/resign", 504, "");
    assertFails(Problem.FAILED, "HTTP 504", client::resign);
    node.answers("/election", 200, "<html>");
    assertFails(Problem.NO_ANSWER, "not an election node", client::status);
  }

  private void assertFails(Problem problem, String reason, ThrowingCallable request) {
    assertThat(catchThrowableOfType(NodeException.class, request))
        .hasMessage(node.url() + ": " + reason)
        .hasNoCause()
        .returns(problem, NodeException::problem)
        .returns(reason, NodeException::reason);
  }

  /** As a port does that speaks TLS. */
  @Test
  void whereNobodySpeaksHttpTheOtherUrlIsNamed() throws IOException {
    try (SocketServer server = new SocketServer(0, NodeClientTest::hangUp)) {
      String address = "127.0.0.1:" + server.port();
      NodeClient stranger = NodeClient.of(URI.create("http://" + address));

      for (ThrowingCallable request : List.<ThrowingCallable>of(stranger::status, stranger::work)) {
        assertThat(catchThrowableOfType(NodeException.class, request).reason())
            .isEqualTo(
                "the connection ended without an answer in HTTP: the node has just stopped, or it wants https://"
                    + address);
      }
    }
  }

  private static void hangUp(Socket caller) throws IOException {
    HeardRequest.read(caller);
    caller.close();
  }

  @Test
  void workIsToldWhenToStartAndWhenToStop() throws Exception {
    node.streams(
        "/election/work",
        """
        event: start
        data: {"nodeId":2,"term":8,"leaderAddress":"127.0.0.1:7102"}

        event: ofALaterVersion
        data: {}

        event: stop
        data: {"withinMs":400}

        """);

    try (WorkStream work = client.work()) {
      assertThat(work.next()).isEqualTo(new Word.Start(2, 8, "127.0.0.1:7102"));
      assertThat(work.next()).isEqualTo(new Word.Stop(Duration.ofMillis(400)));
      node.endsStreams();
      assertThat(work.next()).isNull();
    }
  }
}

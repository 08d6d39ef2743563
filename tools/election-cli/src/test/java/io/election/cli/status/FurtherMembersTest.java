package io.election.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.output.Palette;
import io.election.client.NodeAccess;
import io.election.client.NodeReply;
import io.election.client.Survey;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FurtherMembersTest {

  private static final Duration PATIENT = Duration.ofSeconds(20);

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();

  @Test
  void aListedLeaderGetsARowButNoLogin() throws Exception {
    ScriptedNode leader = nodes.node().says(ScriptedNodes.leading(2, 3));

    List<String> lines = table(followerOf(leader.authority()), PATIENT);

    assertThat(lines).hasSize(5).startsWith("node 2 leads in term 3");
    assertThat(lines.get(3)).contains(leader.authority(), "leader");
    assertThat(leader.heard()).hasSize(1);
    assertThat(leader.lastAuthorization()).isEqualTo("none");
  }

  @Test
  void aSilentLeaderGetsARowAndItsFollowerIsStillBelieved() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + silent.getLocalPort();

      List<String> lines = table(followerOf(address), FurtherMembers.TIMEOUT);

      assertThat(lines)
          .startsWith("node 2 leads in term 3, says node 1; " + address + " did not answer");
      assertThat(lines.get(4)).startsWith("2 ").contains(address, "no answer");
    }
  }

  @Test
  void aMemberThatNeedsALoginIsNotShownAsDown() throws Exception {
    ScriptedNode guarded = nodes.node().says(ScriptedNodes.leading(2, 3)).knowsOnly("Bearer a");

    assertThat(FurtherMembers.ask(followerOf(guarded.authority()), PATIENT)).isEmpty();
  }

  @Test
  void anotherNodeAtTheAddressIsNotShownAsTheMember() throws Exception {
    String otherCluster = ScriptedNodes.leading(2, 9).replace("\"local\"", "\"shop\"");
    for (String status : List.of(otherCluster, ScriptedNodes.leading(7, 9))) {
      Survey first = followerOf(nodes.node().says(status).authority());

      assertThat(FurtherMembers.ask(first, PATIENT)).isEmpty();
    }
  }

  @Test
  void onlyLoopbackAddressesAreAsked() {
    assertThat(List.of("127.0.0.1", "127.1.2.255", "LocalHost", "[::1]"))
        .allMatch(FurtherMembers::isLoopback);
    assertThat(List.of("10.0.0.4", "0.0.0.0", "127.0.0.1.example", "127.0.0.256", "node-2"))
        .noneMatch(FurtherMembers::isLoopback);
  }

  @Test
  void aMemberThatDidNotAnswerTheFirstSurveyIsNotAskedAgain() throws Exception {
    URI dead = URI.create(ScriptedNodes.nobody());
    NodeReply follower = followerOf(dead.getRawAuthority()).replies().get(0);
    Survey first = Survey.of(List.of(follower.url(), dead), NodeAccess.ANONYMOUS);

    assertThat(FurtherMembers.ask(first, PATIENT)).isEmpty();
  }

  /** Surveys node 1 with a login. It follows node 2 at this address. */
  private Survey followerOf(String address) throws Exception {
    String status =
        ScriptedNodes.following(1, 3, 2, address).replace("\"127.0.0.1:2\"", "\"" + address + "\"");
    URI url = URI.create(nodes.answering(200, status));
    return Survey.of(List.of(url), NodeAccess.ANONYMOUS.withToken("a"));
  }

  private static List<String> table(Survey first, Duration timeout) {
    return new StatusTable(new Palette(false)).render(first, FurtherMembers.ask(first, timeout));
  }
}

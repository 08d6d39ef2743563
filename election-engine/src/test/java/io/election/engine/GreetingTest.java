package io.election.engine;

import static io.election.engine.Peer.NODE_2;
import static io.election.engine.Peer.NODE_3;
import static io.election.engine.Peer.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.transport.VoteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * D11, C11: a started node tells its peers that it is there, and so does one that takes no part
 * since the list of members means another directory.
 */
class GreetingTest {

  private static final Member MEMBER = Node.THREE.members().get(0);

  @Test
  void startedNodeGreetsAll() {
    Node node = Node.restarted(4, null);

    node.starts();

    assertThat(node.greeted()).containsExactly(2, 3);
  }

  @Test
  void onlyMemberGreetsNobody() {
    Node node = Node.among(1);

    node.starts();

    assertThat(node.greeted()).isEmpty();
  }

  @Test
  void whoHasNotAnsweredIsGreetedAgainWhileTheNodeIsQuiet() {
    Node node = Node.restarted(4, null).started();
    node.greeted();
    node.isAnswered(2, VoteRequest.greeting(SELF.sender(), 4), NODE_2.deniesVote(4));

    node.at(50).receives(NODE_2.heartbeat(4));
    assertThat(node.greeted()).as("not more often than heartbeats are sent").isEmpty();
    node.at(100).receives(NODE_2.heartbeat(4));
    assertThat(node.greeted()).containsExactly(3);
    node.at(500).receives(NODE_2.heartbeat(4));
    assertThat(node.greeted()).isEmpty();
  }

  @Test
  void followerThatIsNoLongerQuietGreetsNobody() {
    Node node = Node.following(NODE_2, 4);
    node.greeted();
    List<Integer> seconds = new ArrayList<>();

    for (int second = 1; second < 50; second++) {
      node.at(second * 1000L).receives(NODE_2.heartbeat(4, second, Set.of(1, 3)));
      if (node.greeted().contains(3)) {
        seconds.add(second);
      }
    }

    assertThat(seconds).isEmpty();
  }

  @Test
  void greetingChangesNothing() {
    Node node = Node.following(NODE_2, 4);
    View before = node.view();

    node.receives(VoteRequest.greeting(NODE_3.sender(), 4));

    assertThat(node.view().term()).isEqualTo(before.term());
    assertThat(node.view().votedFor()).isEqualTo(before.votedFor());
    assertThat(node.view().leaderId()).isEqualTo(before.leaderId());
  }

  /** C11: the member is the other directory until the leader says something else. */
  @Test
  void processOnAnotherDirectoryThanTheListKnowsTakesNoPart() {
    Node node = Node.follower(4, null);
    node.greeted();

    node.receives(Node.THREE.with(MEMBER.on(999)), NODE_2.asksForPreVote(5));

    assertThat(node.view().impediment().kind()).isEqualTo(Impediment.Kind.OTHER_DIRECTORY);
    assertThat(node.at(100).receives(NODE_3.asksForVote(5)))
        .contains(Effects.reply(SELF.deniesVote(4)));
    assertThat(node.view().votedFor()).isNull();
    node.receives(NODE_3.heartbeat(4));
    assertThat(node.greeted()).as("that it is there").containsExactly(2, 3);
  }

  @Test
  void listThatMeansItEndsThat() {
    Node node = Node.follower(4, null);
    Configuration other = Node.THREE.with(MEMBER.on(999));
    node.receives(other, NODE_2.asksForPreVote(5));

    node.receives(other.with(MEMBER.on(101)), NODE_2.asksForPreVote(5));

    assertThat(node.view().impediment()).isNull();
  }
}

package io.election.engine;

import static io.election.engine.Effects.reply;
import static io.election.engine.Effects.store;
import static io.election.engine.Node.nanos;
import static io.election.engine.Peer.NODE_2;
import static io.election.engine.Peer.NODE_3;
import static io.election.engine.Peer.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Impediment;
import io.election.api.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that does not lead tests its store, and only reports the result (rule T11). */
class IdleStoreTest {

  private static final String LATE = "no answer for 500 ms from the disk";

  /** Its test began at 10,100 ms. It is loyal to node 2 until 10,500 ms. */
  private static Node testingFollower() {
    Node node = Node.following(NODE_2, 1);
    for (long millis = 200; millis <= 10_000; millis += 100) {
      assertThat(writes(node.at(millis).receives(NODE_2.heartbeat(1)))).isEmpty();
    }
    assertThat(writes(node.at(10_100).wakesUp())).containsExactly(store(1, 2));
    return node;
  }

  private static List<Effect> writes(List<Effect> effects) {
    return effects.stream().filter(Effect.Store.class::isInstance).toList();
  }

  private static List<Effect> replies(List<Effect> effects) {
    return effects.stream().filter(Effect.Reply.class::isInstance).toList();
  }

  /** With priority 0 it is no target of a hand-over (rule H2). */
  private static void assertFollows(Node node, int priority) {
    assertThat(replies(node.receives(NODE_2.heartbeat(1))))
        .containsExactly(reply(SELF.accepts(1, priority)));
    assertThat(node.view().impediment()).isNull();
  }

  @Test
  void heartbeatsAreAnsweredAtOnceWhileATestHangs() {
    Node node = testingFollower();

    assertFollows(node.at(10_599), 1);
    assertThat(node.storeTrouble()).isNull();

    assertFollows(node.at(10_600), 0);
    assertThat(node.storeTrouble()).startsWith(LATE).contains("election.timeout.min");
  }

  @Test
  void aFailureIsReportedUntilALaterTestSucceeds() {
    Node node = testingFollower();

    node.at(10_110).storeFails("disk full");
    assertFollows(node, 0);
    assertThat(node.storeTrouble()).isEqualTo("disk full");

    assertThat(writes(node.at(12_109).receives(NODE_2.heartbeat(1)))).isEmpty();
    assertThat(writes(node.at(12_110).wakesUp())).containsExactly(store(1, 2));
    node.at(12_120).stored();
    assertThat(node.storeTrouble()).isNull();
    assertThat(node.view().leaderId()).isEqualTo(2);
    assertFollows(node, 1);
  }

  @Test
  void aSlowDiskIsReportedUntilItIsInTime() {
    Node node = testingFollower();
    node.at(10_700).stored();
    assertThat(node.storeTrouble()).startsWith(LATE);

    node.at(12_700).receives(NODE_2.heartbeat(1));
    node.at(13_200).stored();
    assertThat(node.storeTrouble()).startsWith(LATE);

    node.at(15_200).receives(NODE_2.heartbeat(1));
    node.at(15_699).stored();
    assertThat(node.storeTrouble()).isNull();
  }

  @Test
  void aFailedTestCostsNeitherAPreVoteNorAVote() {
    Node node = testingFollower();
    node.at(10_110).storeFails("disk full");

    assertThat(replies(node.at(10_550).receives(NODE_3.asksForPreVote(2))))
        .containsExactly(reply(SELF.grants(1)));
    assertThat(writes(node.receives(NODE_3.asksForVote(2)))).containsExactly(store(2, 3));
    assertThat(replies(node.stored())).containsExactly(reply(SELF.grants(2)));
  }

  @Test
  void aVoteIsNotToldByTheTestAheadOfIt() {
    Node node = testingFollower();
    assertThat(replies(node.at(10_550).receives(NODE_3.asksForVote(2)))).isEmpty();

    List<Effect> afterTest = node.at(10_560).stored();

    assertThat(replies(afterTest)).isEmpty();
    assertThat(writes(afterTest)).containsExactly(store(2, 3));
    assertThat(replies(node.stored())).containsExactly(reply(SELF.grants(2)));
  }

  @Test
  void aVoteGetsItsOwnAttemptAfterATestThatFails() {
    Node node = testingFollower();
    node.at(10_550).receives(NODE_3.asksForVote(2));

    List<Effect> afterTest = node.at(10_560).storeFails("one error");

    assertThat(replies(afterTest)).isEmpty();
    assertThat(writes(afterTest)).containsExactly(store(2, 3));
    assertThat(replies(node.stored())).containsExactly(reply(SELF.grants(2)));
  }

  @Test
  void aVoteBehindAHangingTestWaitsAsLongAsAnyOther() {
    Node node = testingFollower();
    node.at(10_650).receives(NODE_3.asksForVote(2));

    assertThat(replies(node.at(11_149).wakesUp())).isEmpty();
    assertThat(replies(node.at(11_150).wakesUp())).containsExactly(reply(SELF.deniesVote(1)));
    assertThat(node.view().impediment())
        .extracting(Impediment::kind)
        .isEqualTo(Impediment.Kind.STORE);
  }

  @Test
  void aNodeWithoutALeaderTestsItsStoreAndKeepsCampaigning() {
    Node node = Node.preCandidate();

    assertThat(writes(node.at(10_100).wakesUp())).containsExactly(store(0, null));
    node.storeFails("disk full");

    assertThat(node.storeTrouble()).isEqualTo("disk full");
    assertThat(node.view().role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  @Test
  void nodesTestAtDifferentTimes() {
    assertThat(List.of(1, 2, 3))
        .map(id -> new DurableState(id, Node.record(1, 2), Timings.DEFAULT, 0).deadlineNanos(false))
        .containsExactly(nanos(10_100), nanos(10_200), nanos(10_300));
  }
}

package io.election.engine;

import static io.election.engine.Peer.NODE_2;
import static io.election.engine.Peer.NODE_3;
import static io.election.engine.Peer.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.store.PersistentState;
import io.election.api.transport.Refusal;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.engine.Effect.VoteDecided;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each decision on a vote or pre-vote names its reason (rule E2). */
class VoteReasonTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void recordDecidesIfNothingObjects(boolean preVote) {
    assertReason(Node.follower(5, 3), request(6, preVote), VoteReason.VOTE_IS_FREE);
    assertReason(Node.follower(5, null), request(5, preVote), VoteReason.VOTE_IS_FREE);
    assertReason(Node.follower(5, 2), request(5, preVote), VoteReason.SAME_CANDIDATE);
    assertReason(Node.follower(5, 3), request(5, preVote), VoteReason.VOTED_FOR_ANOTHER);
    assertReason(Node.follower(5, null), request(4, preVote), VoteReason.OLDER_TERM);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void leaseOrPromiseObjects(boolean preVote) {
    assertReason(Node.leader(), request(2, preVote), VoteReason.HOLDS_LEASE);
    assertReason(Node.following(NODE_3, 1), request(2, preVote), VoteReason.PROMISED);
    assertReason(Node.restarted(1, 3).started(), request(2, preVote), VoteReason.QUIET_PERIOD);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeThatTakesNoPartNamesTheCause(boolean preVote) {
    Node withoutStore = Node.candidate();
    withoutStore.storeFails("disk full");
    assertReason(withoutStore, request(2, preVote), VoteReason.STORE_FAILED);

    Node twin = Node.leader();
    twin.isAnswered(NODE_3.refuses(Refusal.Reason.DUPLICATE_ID, "two of you"));
    assertReason(twin, request(2, preVote), VoteReason.TOLD_TO_STOP);
  }

  @Test
  void memberListObjects() {
    Configuration older = new Configuration(1, 0, 7, true, Node.THREE.members());
    Configuration newer = new Configuration(1, 1, 7, true, Node.THREE.members());
    RestoredState founded = new RestoredState(Node.record(1, null).withConfiguration(newer), 0);
    Configuration rival = new Configuration(2, 1, 8, true, Node.THREE.members());
    Configuration unborn = new Configuration(0, 0, 0, true, Node.THREE.members());
    RestoredState waiting = new RestoredState(Node.record(1, null).withConfiguration(unborn), 0);
    Configuration replaced =
        new Configuration(
            1,
            1,
            7,
            true,
            Node.THREE.members().stream().map(each -> each.id() == 1 ? each.on(9) : each).toList());

    assertThat(reasonsOf(founded, older)).containsExactly(VoteReason.OLDER_MEMBERS);
    assertThat(reasonsOf(waiting.with(Founding.ON_INIT, null), unborn))
        .containsExactly(VoteReason.NOT_FOUNDED);
    assertThat(reasonsOf(founded.with(Founding.ON_INIT, new Supersession(1, rival)), newer))
        .containsExactly(VoteReason.SUPERSEDED);
    PersistentState ofAnotherDirectory = founded.state().withConfiguration(replaced);
    assertThat(reasonsOf(new RestoredState(ofAnotherDirectory, 0), replaced))
        .containsExactly(VoteReason.NOT_ADMITTED);
  }

  @Test
  void preferredSuccessorGoesFirst() {
    Node node = Node.follower(1, 3);
    node.at(100).step(new Input.RequestArrived(Node.EXCHANGE, NODE_3.heartbeatToTheSuccessor(1)));

    assertReason(node.at(600), request(2, true), VoteReason.SUCCESSOR_FIRST);
  }

  @Test
  void leaderThatHandsOverIsTheReasonOfVoterAndCandidate() {
    assertReason(
        Node.following(NODE_3, 1),
        NODE_2.asksForVote(2, 1, NODE_3.handsOver(1)),
        VoteReason.LEADER_GAVE_UP);

    Node target = Node.following(NODE_3, 1);
    target.receives(NODE_3.tellsToStand(1, 2));
    assertThat(target.decisions())
        .containsExactly(new VoteDecided(1, 2, false, VoteReason.LEADER_GAVE_UP));
  }

  @Test
  void candidateReportsItsOwnPreVoteAndVote() {
    assertThat(Node.candidate().decisions())
        .containsExactly(
            new VoteDecided(1, 1, true, VoteReason.NO_LEADER),
            new VoteDecided(1, 1, false, VoteReason.PRE_VOTE_WON));
  }

  @Test
  void nodeThatMissedTheElectionGivesItsVoteToTheLeaderOnce() {
    Node node = Node.follower(1, null);

    node.receives(NODE_2.heartbeat(2));
    node.stored();
    node.receives(NODE_2.heartbeat(2));

    assertThat(node.decisions())
        .containsExactly(new VoteDecided(2, 2, false, VoteReason.ALREADY_LEADS));
  }

  @Test
  void voteThatIsNotStoredIsDeniedAfterAll() {
    Node failing = voting();
    failing.storeFails("disk full");
    assertThat(failing.decisions())
        .containsExactly(new VoteDecided(2, 1, false, VoteReason.STORE_FAILED));

    Node stopping = voting();
    stopping.stops();
    assertThat(stopping.decisions())
        .containsExactly(new VoteDecided(2, 1, false, VoteReason.STOPPING));

    Node overtaken = voting();
    overtaken.receives(2, NODE_3.asksForVote(2));
    overtaken.receives(3, NODE_2.asksForVote(3));
    overtaken.stored();
    overtaken.stored();
    assertThat(overtaken.decisions()).endsWith(new VoteDecided(3, 2, false, VoteReason.NOT_STORED));
  }

  @Test
  void greetingIsNoDecision() {
    Node node = Node.follower(1, null);

    node.receives(VoteRequest.greeting(NODE_2.sender(), 1));

    assertThat(node.decisions()).isEmpty();
  }

  @Test
  void everyDenialOfARandomHistoryHasItsReason() {
    int answers = 0;
    for (long seed = 1; seed <= 50; seed++) {
      Map<Long, VoteRequest> asked = new HashMap<>();
      for (RandomHistory.Step step : RandomHistory.of(seed)) {
        if (step.input() instanceof Input.RequestArrived arrived
            && arrived.request() instanceof VoteRequest request
            && !request.isGreeting()) {
          asked.put(arrived.exchange(), request);
        }
        for (Effect effect : step.effects()) {
          if (effect instanceof Effect.Reply reply
              && reply.response() instanceof VoteResponse response
              && asked.get(reply.exchange()) != null
              && !response.granted()) {
            VoteRequest request = asked.get(reply.exchange());
            answers++;
            assertThat(decisionsIn(step.effects()))
                .as("decisions with the answer to %s, seed %d", request, seed)
                .anyMatch(
                    decision ->
                        !decision.reason().grants()
                            && decision.candidate() == request.sender().nodeId()
                            && decision.term() == request.term()
                            && decision.preVote() == request.preVote());
          }
        }
      }
    }
    assertThat(answers).isGreaterThan(100);
  }

  /** A node whose vote for node 2 in term 1 is being written. */
  private static Node voting() {
    Node node = Node.follower(0, null);
    assertReason(node, request(1, false), VoteReason.VOTE_IS_FREE);
    return node;
  }

  private static VoteRequest request(long term, boolean preVote) {
    return preVote ? NODE_2.asksForPreVote(term) : NODE_2.asksForVote(term);
  }

  private static void assertReason(Node node, VoteRequest request, VoteReason reason) {
    node.decisions();
    node.receives(request);
    assertThat(node.decisions())
        .containsExactly(new VoteDecided(2, request.term(), request.preVote(), reason));
  }

  /** The reasons of a node that starts so, and is asked by a candidate with this member list. */
  private static List<VoteReason> reasonsOf(RestoredState restored, Configuration ofCandidate) {
    ElectionStateMachine machine =
        new ElectionStateMachine(
            SELF.sender(), Timings.DEFAULT, 1, restored, new ScriptedTimeouts(), 0);
    machine.start();
    Input request =
        new Input.RequestArrived(Node.EXCHANGE, Signatures.of(ofCandidate, NODE_2.asksForVote(2)));
    return decisionsIn(machine.step(0, request)).stream().map(VoteDecided::reason).toList();
  }

  private static List<VoteDecided> decisionsIn(List<Effect> effects) {
    return effects.stream()
        .filter(VoteDecided.class::isInstance)
        .map(VoteDecided.class::cast)
        .toList();
  }
}

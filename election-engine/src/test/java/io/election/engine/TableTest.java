package io.election.engine;

import static io.election.engine.Effects.reply;
import static io.election.engine.Effects.send;
import static io.election.engine.Peer.NODE_2;
import static io.election.engine.Peer.NODE_3;
import static io.election.engine.Peer.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.TableRequest;
import io.election.api.transport.TimeoutNowRequest;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** N17: before a leader drops its lease, its heir learns what it knows of named elections. */
class TableTest {

  private static final Effect ALL = new Effect.TableWanted(true, false);
  private static final Effect MORE = new Effect.TableWanted(false, false);
  private static final Effect THE_REST = new Effect.TableWanted(false, true);

  @Nested
  class TheLeader {

    /** At 650 ms, in term 1, about to hand over to node 2 in a cluster whose clients lead names. */
    private Node preparing() {
      Node node = Node.leader();
      node.at(650).isToGiveLeasesOf(5_000);
      assertThat(node.isToHandOverTo(NODE_2)).contains(ALL);
      return node;
    }

    private static boolean isTold(List<Effect> effects) {
      return effects.stream()
          .anyMatch(
              effect ->
                  effect instanceof Effect.Send send
                      && send.request() instanceof TimeoutNowRequest);
    }

    private static boolean hasReleased(List<Effect> effects) {
      return effects.stream().anyMatch(Effect.LeadershipEnded.class::isInstance);
    }

    @Test
    void leadsOnUntilTheHeirHasAllAndThenTellsTheRest() {
      Node node = preparing();
      assertThat(node.writes("first ", false))
          .contains(send(NODE_2, SELF.tellsOfNames(1, 5, 1, false, "first ")));
      assertThat(node.isAnswered(NODE_2.hasParts(1, 1))).containsExactly(MORE);

      assertThat(hasReleased(node.writes("", false))).isTrue();
      assertThat(node.workStops(1)).containsExactly(THE_REST);
      assertThat(node.writes("second ", true))
          .contains(send(NODE_2, SELF.tellsOfNames(1, 6, 2, true, "second ")));

      assertThat(node.isAnswered(NODE_2.hasParts(1, 2)))
          .contains(send(NODE_2, SELF.tellsToStand(1, 7)));
    }

    @Test
    @DisplayName("an heir that takes no tables is waited for as long as for a heartbeat")
    void doesNotWaitForWhoTakesNoTables() {
      Node node = preparing();
      node.writes("all ", false);

      assertThat(node.at(750).wakesUp())
          .contains(send(NODE_2, SELF.tellsOfNames(1, 5, 1, false, "all ")));
      for (int at = 800; at < 1_150; at += 50) {
        assertThat(hasReleased(node.at(at).wakesUp())).isFalse();
        node.isAnswered(NODE_2.accepts(1));
      }
      assertThat(node.at(1_150).wakesUp()).anyMatch(Effect.LeadershipEnded.class::isInstance);
      assertThat(isTold(node.workStops(1))).isTrue();
    }

    @Test
    void doesNotGoOnWhereTheHeirHasLostAPart() {
      Node node = preparing();
      node.writes("first ", false);
      node.isAnswered(NODE_2.hasParts(1, 1));
      node.writes("second ", false);

      assertThat(hasReleased(node.isAnswered(NODE_2.hasParts(1, 0)))).isTrue();
      assertThat(isTold(node.workStops(1))).isTrue();
    }

    @Test
    void leadsOnWhereTheHeirFallsSilentMeanwhile() {
      Node node = preparing();
      node.writes("all ", false);
      for (int at = 700; at < 1_150; at += 50) {
        node.at(at).wakesUp();
        node.isAnswered(NODE_3.accepts(1));
      }

      assertThat(node.at(1_150).wakesUp())
          .noneMatch(Effect.LeadershipEnded.class::isInstance)
          .anyMatch(Effect.HandOverEnded.class::isInstance);
    }

    /** A health check resigns each second, and a large table takes longer than that. */
    @Test
    void secondRequestDoesNotBeginTheTableAnew() {
      Node node = preparing();
      node.writes("first ", false);

      assertThat(node.isToHandOverTo(null)).isEmpty();
      assertThat(node.isToHandOverTo(NODE_2)).isEmpty();
      assertThat(node.isAnswered(NODE_2.hasParts(1, 1))).containsExactly(MORE);
    }

    @Test
    void targetThatIsChosenAfterTheDrainGetsTheWholeTable() {
      Node node = preparing();
      node.isToHandOverTo(null);
      node.writes("", false);
      node.at(750).wakesUp();
      node.isAnswered(NODE_2.accepts(1, 0));
      node.isAnswered(NODE_3.accepts(1));

      assertThat(node.workStops(1)).containsExactly(new Effect.TableWanted(true, true));
      assertThat(node.writes("all ", true))
          .anyMatch(effect -> effect instanceof Effect.Send send && send.peer() == 3);
    }

    @Test
    void givesClientsALongerLeaseWhileItDrainsAndThenTellsTheHeir() {
      Node node = Node.leader();
      node.at(650).isToHandOverTo(NODE_2);

      node.isToGiveLeasesOf(5_000);

      assertThat(node.view().configuration().leaseCapMillis()).isEqualTo(5_000);
      assertThat(node.workStops(1)).contains(new Effect.TableWanted(true, true));
    }
  }

  @Nested
  class TheHeir {

    private final Node node = Node.following(NODE_2, 1);

    private void isTold(int part, boolean last) {
      node.receives(NODE_2.tellsOfNames(1, part, part, last, "part " + part));
    }

    private List<Effect> isElected() {
      node.at(150).receives(NODE_2.tellsToStand(1, 8));
      node.turnedElectedLeader();
      return node.isAnswered(NODE_3.accepts(2));
    }

    @Test
    void dropsATableThatIsTooLongForItsHeap() {
      node.receives(NODE_2.tellsOfNames(1, 1, 1, false, "x".repeat(Node.LONGEST_TABLE)));

      assertThat(node.receives(NODE_2.tellsOfNames(1, 1, 2, true, "part 2")))
          .containsExactly(new Effect.TableDropped(), reply(SELF.hasParts(1, 0)));

      assertThat(isElected()).noneMatch(Effect.TableInherited.class::isInstance);
    }

    @Test
    void takesEachPartOnceAndInOrder() {
      TableRequest second = NODE_2.tellsOfNames(1, 1, 2, true, "part 2");

      assertThat(node.receives(second)).containsExactly(reply(SELF.hasParts(1, 0)));
      isTold(1, false);
      isTold(1, false);
      assertThat(node.receives(second)).containsExactly(reply(SELF.hasParts(1, 2)));

      assertThat(isElected()).contains(new Effect.TableInherited(List.of("part 1", "part 2")));
    }

    @Test
    void forgetsWhatItWasToldBeforeTheLeaderBeganAnew() {
      isTold(1, false);
      node.receives(NODE_2.tellsOfNames(1, 2, 1, false, "new"));
      isTold(1, false);
      node.receives(NODE_2.tellsOfNames(1, 3, 2, true, "end"));

      assertThat(isElected()).contains(new Effect.TableInherited(List.of("new", "end")));
    }

    @Test
    void hasNothingOfATableWithoutAnEnd() {
      isTold(1, false);

      assertThat(isElected()).noneMatch(Effect.TableInherited.class::isInstance);
    }

    @Test
    void hasNothingIfSomebodyLedInBetween() {
      isTold(1, true);
      node.at(150).receives(NODE_3.heartbeat(2));
      node.stored();
      node.at(160).receives(NODE_3.tellsToStand(2, 8));
      node.turnedElectedLeader();

      assertThat(node.isAnswered(NODE_2.accepts(3)))
          .contains(Effects.leadershipBegan(3))
          .noneMatch(Effect.TableInherited.class::isInstance);
    }

    @Test
    void hasNothingIfATermLiesBetweenWhoseLeaderItNeverHeard() {
      isTold(1, true);
      node.at(150).receives(NODE_2.tellsToStand(1, 8));
      node.stored();
      node.at(1500).wakesUp();
      node.turnedCandidate().turnedElectedLeader();

      assertThat(node.isAnswered(NODE_3.accepts(3)))
          .contains(Effects.leadershipBegan(3))
          .noneMatch(Effect.TableInherited.class::isInstance);
    }

    @Test
    void takesNothingOfAnEarlierTerm() {
      Node later = Node.following(NODE_2, 2);

      assertThat(later.receives(NODE_3.tellsOfNames(1, 1, 1, true, "old")))
          .containsExactly(reply(SELF.hasParts(2, 0)));
    }
  }
}

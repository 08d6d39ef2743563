package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.log.QueuedLogger;
import io.election.api.transport.Refusal;
import io.election.engine.Effect;
import io.election.engine.VoteReason;
import io.election.engine.named.NamedEffect;
import io.election.fixtures.LogLines;
import io.election.fixtures.ScriptedTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Rule E2: a repeated cause is not repeated line by line, ERROR only where a person must act. */
class ElectionLogTest {

  @AutoClose private final LogLines lines = LogLines.open();
  private final Addresses addresses = new Addresses(RunningNode.MEMBERS, ScriptedTransport.MEMBERS);
  private final ElectionLog log = new ElectionLog(1, addresses, QueuedLogger.create());

  @Test
  void sameRefusalIsToldOnce() {
    log.refused(refusal("node 9 is not among the members"));
    log.refused(refusal("node 9 is not among the members"));
    log.refused(refusal("node 8 is not among the members"));

    assertThat(lines.told())
        .containsExactly(
            "WARNING node 1: refused a message: node 9 is not among the members",
            "WARNING node 1: refused a message: node 8 is not among the members");
  }

  @Test
  void listOfMembersSaysWhoLearns() {
    Member learner = Member.of(3, "127.0.0.1:7103").learningToBe(Member.Kind.VOTER);
    log.membersKnown(
        new Configuration(1, 1, 1, true, List.of(Member.of(1, "127.0.0.1:7101"), learner)));

    assertThat(lines.told())
        .containsExactly("INFO node 1: the members are 1, 3 (node 3 is a learner)");
  }

  @Test
  void refusalByAPeerNamesThePeer() {
    log.refusedBy(RunningNode.MEMBERS.get(1), refusal("you are not a member"));

    assertThat(lines.told())
        .containsExactly(
            "WARNING node 1: node 2 at 127.0.0.1:7102 refuses this node: you are not a member");
  }

  @Test
  void votesAreLoggedWithTheirReasonsAtDebug() {
    List<String> logged = new ArrayList<>();
    Logger verbose = Logger.getLogger("votes");
    verbose.setLevel(Level.FINE);
    verbose.setFilter(line -> !logged.add(line.getLevel() + " " + line.getMessage()));
    ElectionLog votes = new ElectionLog(1, addresses, System.getLogger(verbose.getName()));

    votes.voteDecided(new Effect.VoteDecided(2, 5, true, VoteReason.PROMISED));
    votes.voteDecided(new Effect.VoteDecided(1, 5, false, VoteReason.PRE_VOTE_WON));

    assertThat(logged)
        .containsExactly(
            "FINE node 1: denies its pre-vote to node 2 in term 5 (PROMISED): its promise to the"
                + " leader has not ended",
            "FINE node 1: grants its vote to itself in term 5 (PRE_VOTE_WON): a majority has"
                + " granted its pre-vote");
  }

  @Test
  void droppedTableIsOneWarning() {
    log.tableDropped(NamedEffect.TableDropped.TOO_LARGE);

    assertThat(lines.told())
        .containsExactly(
            "WARNING node 1: dropped the last leader's table of named elections, so holders must"
                + " reassert their names: it is too large for this heap; give all members the same"
                + " heap");
  }

  @Test
  void peerThatIsStoppingIsNoNews() {
    log.refusedBy(
        RunningNode.MEMBERS.get(1),
        new Refusal(ScriptedTransport.sender(2), Refusal.Reason.UNAVAILABLE, "node 2 is stopping"));

    assertThat(lines.told()).isEmpty();
  }

  @Test
  void failingStoreIsOneErrorAndItsRecoveryOneLine() {
    log.impediment(null);
    log.impediment(new Impediment(Impediment.Kind.STORE, "disk full"));
    log.impediment(new Impediment(Impediment.Kind.STORE, "disk still full"));
    log.impediment(null);
    log.impediment(null);

    assertThat(lines.told())
        .containsExactly(
            "SEVERE node 1: the store failed, so this node neither votes nor leads until it"
                + " recovers: disk full",
            "INFO node 1: the store works again");
  }

  private static Refusal refusal(String detail) {
    return new Refusal(ScriptedTransport.sender(2), Refusal.Reason.NOT_A_MEMBER, detail);
  }
}

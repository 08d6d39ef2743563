package io.election.engine.named;

import static io.election.engine.named.Leading.ALICE;
import static io.election.engine.named.Leading.BOB;
import static io.election.engine.named.Leading.TTL;
import static io.election.engine.named.Leading.attaching;
import static io.election.engine.named.Leading.granted;
import static io.election.engine.named.Leading.want;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Hold;
import io.election.api.named.NamedResponse.Election.State;
import io.election.api.named.Numbered;
import io.election.api.named.SessionEvent;
import io.election.engine.Mandate;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** N25: a leader that succeeds itself in the very next term keeps its sessions. */
class ReelectedTest {

  private static final long STALL = 1_000;

  private final Leading leader = Leading.first();
  private Hold billing;

  @BeforeEach
  void aliceLeadsAndBobWaits() {
    leader.attach(ALICE);
    leader.attach(BOB);
    billing = granted(leader.say(ALICE, want(1, "billing")));
    leader.say(BOB, want(1, "billing"));
  }

  private void stall(long millis) {
    leader.nowMillis += millis;
    leader.mandate = null;
    leader.step(new NamedInput.WakeUp());
    leader.effects.clear();
  }

  private void assertWaits(long millis) {
    assertThat(leader.show("billing").state()).isEqualTo(State.UNKNOWN);
    leader.after(millis - 1);
    assertThat(leader.show("billing").state()).isEqualTo(State.UNKNOWN);
    leader.after(1);
    assertThat(leader.show("billing").state()).isEqualTo(State.FREE);
    assertThat(leader.effects)
        .filteredOn(NamedEffect.GrantsDelayed.class::isInstance)
        .containsExactly(new NamedEffect.GrantsDelayed(millis));
  }

  @Test
  void holdersKeepTheirNamesAndNewOnesAreGrantedAtOnce() {
    stall(STALL);
    leader.elected(8, 5_000);

    assertThat(leader.say(ALICE)).containsExactly(new SessionEvent.Granted(billing));
    assertThat(granted(leader.say(BOB, want(2, "fresh"))).token()).isEqualTo(Numbered.of(8, 1));
    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    assertThat(leader.effects).noneMatch(NamedEffect.GrantsDelayed.class::isInstance);
  }

  @Test
  void sessionEndsOneTtlAfterItsLastRequest() {
    stall(STALL);
    leader.elected(8, 5_000);
    leader.say(BOB);

    leader.after(TTL - STALL - 1);
    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    leader.after(1);
    assertThat(leader.holder("billing")).isEqualTo(BOB.toString());
  }

  @Test
  void sessionsThatExpiredDuringTheStallAreNotRevived() {
    stall(TTL);
    leader.elected(8, 5_000);
    leader.step(new NamedInput.WakeUp());

    assertThat(leader.show("billing").state()).isEqualTo(State.FREE);
  }

  @Test
  void sessionsOutlastAFailedHandOver() {
    assertThat(leader.write(true, new ArrayList<>())).isTrue();
    leader.elected(8, 5_000);

    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
  }

  @Test
  void waitsIfThereWasATermInBetween() {
    stall(STALL);
    leader.elected(9, 5_000);

    assertWaits(5_000);
  }

  @Test
  void waitsInAClusterThatWasFoundedAnew() {
    stall(0);
    leader.mandate = new Mandate(43, 8, 0, Long.MAX_VALUE, 5_000, 5_000);

    assertWaits(5_000);
  }

  @Test
  void freesTheSessionsWhenAnotherNodeLeads() {
    leader.mandate = null;
    leader.step(new NamedInput.OtherLeaderKnown());
    leader.elected(8, 5_000);

    assertWaits(5_000);
  }

  @Test
  void finishesTheWaitOfItsLastTerm() {
    leader.replaced(8, 5_000);
    leader.step(new NamedInput.WakeUp());
    stall(STALL);
    leader.elected(9, 5_000);

    assertWaits(5_000 - STALL);
  }

  @Test
  void grantsTheNameForWhichItsLastTermHadNoToken() {
    Leading used = new Leading(new NamedSettings.Limits(9, 9, 9, 9, 1));
    used.elected(7, 0);
    used.attach(ALICE);
    used.say(ALICE, want(1, "first"), want(2, "second"));
    used.elected(8, 5_000);
    used.step(new NamedInput.WakeUp());

    assertThat(used.show("second").token()).isEqualTo(Numbered.of(8, 1));
  }

  @Test
  void asksAgainForALongerLeaseAndDropsTheRefusedRequest() {
    Leading capped = Leading.first();
    capped.mandate = new Mandate(42, 7, 0, Long.MAX_VALUE, 0, 1_000);
    assertThat(capped.ask("", attaching(ALICE, 1))).isNull();
    capped.mandate = new Mandate(42, 8, 0, Long.MAX_VALUE, 1_000, 1_000);
    capped.effects.clear();

    assertThat(capped.ask("", attaching(BOB, 1))).isNull();
    assertThat(capped.effects).contains(new NamedEffect.LeaseCapWanted(TTL));
    capped.answers.clear();
    capped.elected(8, 1_000);
    capped.step(new NamedInput.WakeUp());
    assertThat(capped.answers).containsOnlyKeys(2L);
  }
}

package io.election.engine.named;

import static io.election.engine.named.Leading.ALICE;
import static io.election.engine.named.Leading.BOB;
import static io.election.engine.named.Leading.TTL;
import static io.election.engine.named.Leading.attaching;
import static io.election.engine.named.Leading.granted;
import static io.election.engine.named.Leading.want;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.internal.NameSelection;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Election.State;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Numbered;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import io.election.engine.Mandate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the leader decides about named elections, rule by rule. */
class NamedElectionsTest {

  private final Leading leader = Leading.first();

  private Reason refusal(NamedRequest request) {
    return ((NamedResponse.Refused) leader.ask(request)).reason();
  }

  private Hold leads(java.util.UUID session, String name) {
    leader.attach(session);
    return granted(leader.say(session, want(1, name)));
  }

  @Test
  void k9WaitingKeepAliveIsAnsweredWhenAMemberIsAdded() {
    leader.attach(ALICE);
    assertThat(leader.ask("", leader.keeping(ALICE, 0, 900))).isNull();
    leader.effects.clear();

    leader.step(new NamedInput.MemberAdded());

    assertThat(leader.effects)
        .containsExactly(new NamedEffect.Answer(2, new NamedResponse.KeptAlive(0, 1, List.of())));
  }

  @Test
  void n1DecidesNothingWhenTheLeaseIsOver() {
    leads(ALICE, "billing");
    leader.mandate = new Mandate(42, 7, 0, 1_000_000_000, 0, 5_000);
    leader.nowMillis = 1_000;

    assertThat(refusal(new NamedRequest.Show("billing"))).isEqualTo(Reason.NOT_LEADING);
  }

  @Test
  void n3SessionEndsATtlAfterItsLastRequestAndTheNextOneLeads() {
    leads(ALICE, "billing");
    leader.after(TTL - 1);
    leader.attach(BOB);
    leader.say(BOB, want(1, "billing"));

    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    leader.after(1);
    assertThat(leader.holder("billing")).isEqualTo(BOB.toString());
  }

  @Test
  void n4GivesNoLongerLeaseThanEveryLaterLeaderWillKnowOf() {
    leader.mandate = new Mandate(42, 7, 0, Long.MAX_VALUE, 0, 1_000);

    assertThat(leader.ask("", attaching(ALICE, 1))).isNull();
    assertThat(leader.effects).containsExactly(new NamedEffect.LeaseCapWanted(TTL));

    leader.elected(7, 0);
    leader.step(new NamedInput.WakeUp());
    assertThat(leader.answers.get(1L))
        .isEqualTo(new NamedResponse.Attached(Numbered.of(7, 1), TTL * 9 / 10, 0));
  }

  @Test
  void n4LowersWhatNobodyNeedsAnyMore() {
    leader.attach(ALICE);
    leader.ask(new NamedRequest.Detach(ALICE));
    leader.effects.clear();

    leader.after(5_000);
    assertThat(leader.effects).containsExactly(new NamedEffect.LeaseCapWanted(TTL));
    leader.after(5_000);
    assertThat(leader.effects).endsWith(new NamedEffect.LeaseCapWanted(0));
  }

  @Test
  void n6SessionThatEndedIsNeverRevived() {
    leader.attach(ALICE);
    NamedRequest late = leader.keeping(ALICE, 0, 0);
    leader.after(TTL);

    assertThat(refusal(late)).isEqualTo(Reason.SESSION_ENDED);
    leader.attach(ALICE);
    assertThat(refusal(late)).isEqualTo(Reason.SESSION_ENDED);
  }

  @Test
  void n22NameOfAnEarlierIncarnationIsFreeWhenItsLeaseIsOver() {
    leads(ALICE, "billing");
    leader.after(1);
    leader.attach(ALICE);

    leader.after(TTL - 2);
    assertThat(leader.say(ALICE)).isEmpty();
    assertThat(leader.show("billing").state()).isEqualTo(State.HELD);
    leader.after(1);
    assertThat(leader.show("billing").state()).isEqualTo(State.FREE);
  }

  @Test
  void n22LaterIncarnationReassertsOrReleases() {
    Hold kept = leads(ALICE, "billing");
    Hold released = granted(leader.say(ALICE, want(2, "mail")));
    leader.after(1);
    leader.attach(ALICE);

    assertThat(
            leader.say(
                ALICE,
                new Operation.Reassert(kept),
                new Operation.Release("mail", released.token())))
        .containsExactly(new SessionEvent.Kept("billing", kept.token()));
    assertThat(leader.holder("mail")).isNull();
    leader.after(TTL - 1);
    assertThat(leader.show("billing").token()).isEqualTo(kept.token());
  }

  @Test
  void n21EveryAnswerSaysThatANameIsTakenAway() {
    Leading paged = new Leading(new NamedSettings.Limits(9, 9, 9, 9, 9, 1));
    paged.elected(7, 0);
    paged.attach(ALICE);
    paged.say(ALICE, want(1, "a"), want(2, "b"), want(3, "c"));
    paged.ask(new NamedRequest.Revoke("c"));

    assertThat(paged.say(ALICE))
        .extracting(
            event -> event instanceof SessionEvent.Granted grant ? grant.hold().name() : event)
        .containsExactly("a", "c", new SessionEvent.Lost("c", Numbered.of(7, 3)));
  }

  @Test
  void n3RepeatedCallOfAScriptRenewsItsSession() {
    leader.ask(candidacy("x", 1, null));
    leader.after(TTL - 1);
    leader.ask(candidacy("x", 1, null));
    leader.after(TTL - 1);

    assertThat(leader.holder("billing")).isEqualTo("job");
  }

  @Test
  void n23ResignationEndsOnlyALeaseThatIsOlder() {
    leader.ask(candidacy("x", 3, null));

    leader.ask(new NamedRequest.Resignation("billing", "job", "x", 2));
    assertThat(leader.holder("billing")).isEqualTo("job");
    leader.ask(new NamedRequest.Resignation("billing", "job", "x", 4));
    assertThat(leader.holder("billing")).isNull();
  }

  @Test
  void n23ResignationWithoutANumberWaitsIfTheScriptStoodAgain() {
    NamedRequest resignation = new NamedRequest.Resignation("billing", "job", "x");
    leader.ask(candidacy("x", 1, null));
    leader.ask(resignation);
    assertThat(leader.holder("billing")).isNull();

    leader.ask(candidacy("x", 1, null));
    leader.ask(resignation);
    leader.after(TTL - 1);
    assertThat(leader.holder("billing")).isEqualTo("job");
    leader.after(1);
    assertThat(leader.holder("billing")).isNull();
  }

  @Test
  void n23CopyOfAResignationFromBeforeTheFirstCallEndsNoLease() {
    NamedRequest resignation = new NamedRequest.Resignation("billing", "job", "x");
    leader.ask(resignation);
    leader.ask(candidacy("x", 1, null));

    leader.ask(resignation);

    leader.after(TTL - 1);
    assertThat(leader.holder("billing")).isEqualTo("job");
  }

  /** The script may have sent it while it waited, and may count on the lease that it got later. */
  @Test
  void n23ResignationWithoutANumberWaitsAndWarnsIfTheScriptOnceWaited() {
    leader.attach(ALICE);
    leader.say(ALICE, want(1, "billing"));
    leader.ask(candidacy("x", 1, null));
    leader.ask(new NamedRequest.Detach(ALICE));
    Hold hold = ((NamedResponse.Candidature) leader.ask(candidacy("x", 2, null))).held();
    leader.ask(candidacy("x", 3, new NamedRequest.Held(7, hold.token(), hold.ticket())));

    leader.ask(new NamedRequest.Resignation("billing", "job", "x"));

    assertThat(leader.effects)
        .filteredOn(NamedEffect.Warning.class::isInstance)
        .singleElement()
        .asString()
        .contains("'billing' stays taken", "seq");
    leader.after(TTL - 1);
    assertThat(leader.holder("billing")).isEqualTo("job");
    leader.after(1);
    assertThat(leader.holder("billing")).isNull();
  }

  @Test
  void n23RepeatedDetachDoesNotEndTheLeaseOfALaterIncarnation() {
    leader.attach(ALICE);
    leader.ask(new NamedRequest.Detach(ALICE));
    leads(ALICE, "billing");

    leader.ask(new NamedRequest.Detach(ALICE));

    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
  }

  @Test
  void n6AttachThatComesTwiceIsOne() {
    assertThat(leader.ask(attaching(ALICE, 1))).isEqualTo(leader.ask(attaching(ALICE, 1)));
    leader.ask(attaching(ALICE, 2));
    assertThat(refusal(attaching(ALICE, 1))).isEqualTo(Reason.SESSION_ENDED);
  }

  @Test
  void n7OperationsAreAppliedOnceAndEventsToldUntilTheyAreAcknowledged() {
    leader.attach(ALICE);
    NamedRequest wish = leader.keeping(ALICE, 0, 0, want(1, "billing"));

    NamedResponse first = leader.ask(wish);
    assertThat(leader.ask(wish)).isEqualTo(first);
    assertThat(leader.show("billing").waiting()).isZero();
    NamedResponse.KeptAlive later =
        (NamedResponse.KeptAlive) leader.ask(leader.keeping(ALICE, 1, 0));
    assertThat(later.events()).isEmpty();
    assertThat(later.firstEvent()).isEqualTo(2);
  }

  @Test
  void requestWaitsForNews() {
    Hold hold = leads(ALICE, "billing");
    leader.attach(BOB);
    assertThat(leader.ask("", leader.keeping(BOB, 0, 900, want(1, "billing")))).isNull();
    long waiting = leader.answers.keySet().stream().mapToLong(each -> each).max().orElseThrow() + 1;

    leader.say(ALICE, new Operation.Release("billing", hold.token()));

    assertThat(((NamedResponse.KeptAlive) leader.answers.get(waiting)).events()).hasSize(1);
  }

  @Test
  void longWaitsEndTogetherAndNeverLate() {
    leader.attach(ALICE);
    leader.attach(BOB);
    leader.answers.clear();
    leader.after(995 - leader.nowMillis);
    assertThat(leader.ask("", leader.keeping(ALICE, 0, 750))).isNull();
    leader.after(20);
    assertThat(leader.ask("", leader.keeping(BOB, 0, 750))).isNull();

    leader.after(1_739 - leader.nowMillis);
    assertThat(leader.answers).isEmpty();
    leader.after(1);
    assertThat(leader.answers).hasSize(2);
  }

  @Test
  void n10ReleaseEndsTheVeryGrantThatItNames() {
    Hold hold = leads(ALICE, "billing");

    leader.say(ALICE, new Operation.Release("billing", hold.token() - 1));
    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    leader.say(ALICE, new Operation.Release("billing", hold.token()));
    assertThat(leader.holder("billing")).isNull();
  }

  @Test
  void n12TicketOfSomebodyElseIsWorthNothing() {
    Hold hold = leads(ALICE, "billing");
    leader.replaced(8, 5_000);
    leader.attach(BOB);

    assertThat(leader.say(BOB, new Operation.Reassert(hold)))
        .containsExactly(new SessionEvent.Lost("billing", hold.token()));
  }

  @Test
  void n13NewLeaderGrantsNothingUntilNoEarlierHolderCanCome() {
    leader.replaced(8, 5_000);
    leader.attach(ALICE);

    assertThat(leader.say(ALICE, want(1, "billing"))).isEmpty();
    assertThat(leader.show("billing").state()).isEqualTo(State.UNKNOWN);
    leader.after(2_500);
    leader.say(ALICE);
    leader.after(2_499);
    assertThat(leader.say(ALICE)).isEmpty();
    leader.after(1);
    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
  }

  @Test
  void j4OlderWishGoesFirstAlsoAtTheNextLeader() {
    leader.replaced(8, 2_000);
    leader.attach(ALICE);
    leader.say(ALICE, new Operation.Want(new Wish(1, "billing", 0, 100)));
    leader.attach(BOB);
    leader.say(BOB, new Operation.Want(new Wish(1, "billing", 0, 200)));

    leader.after(2_000);

    assertThat(leader.holder("billing")).isEqualTo(BOB.toString());
  }

  @Test
  void n14HolderOfAnEarlierLeaderLeadsOnByItsTokenIfItComesInTime() {
    Hold hold = leads(ALICE, "billing");
    leader.replaced(8, 5_000);
    leader.attach(ALICE);
    assertThat(leader.say(ALICE, new Operation.Reassert(hold)))
        .containsExactly(new SessionEvent.Kept("billing", hold.token()));

    leader.replaced(9, 5_000);
    leader.after(5_000);
    leader.attach(ALICE);
    assertThat(leader.say(ALICE, new Operation.Reassert(hold)))
        .containsExactly(new SessionEvent.Lost("billing", hold.token()));
  }

  @Test
  void n16OfTwoThatSayTheyLeadTheLaterGrantStays() {
    Hold earlier = leads(ALICE, "billing");
    leader.say(ALICE, new Operation.Release("billing", earlier.token()));
    Hold later = leads(BOB, "billing");
    leader.replaced(8, 5_000);
    leader.attach(ALICE);
    leader.attach(BOB);
    leader.say(ALICE, new Operation.Reassert(earlier));
    leader.say(BOB, new Operation.Reassert(later));

    assertThat(leader.holder("billing")).isEqualTo(BOB.toString());
    assertThat(leader.say(ALICE)).contains(new SessionEvent.Lost("billing", earlier.token()));
    assertThat(leader.effects)
        .contains(new NamedEffect.Conflict("billing", later.token(), earlier.token()));
  }

  @Test
  void n18DecidesNothingMoreInATermWhoseLeaseHasEnded() {
    leads(ALICE, "billing");
    Mandate mandate = leader.mandate;
    leader.mandate = null;
    leader.step(new NamedInput.WakeUp());
    leader.mandate = mandate;

    assertThat(refusal(new NamedRequest.Show("billing"))).isEqualTo(Reason.NOT_LEADING);
  }

  @Test
  void n19TermWithoutNumbersIsGivenUp() {
    Leading used = new Leading(new NamedSettings.Limits(9, 9, 9, 9, 1));
    used.elected(7, 0);
    used.attach(ALICE);

    assertThat(used.say(ALICE, want(1, "first"), want(2, "second"))).hasSize(1);
    assertThat(used.effects).contains(new NamedEffect.TermUsedUp());
    used.elected(Numbered.FIRST_TERM_BEYOND, 0);
    assertThat(used.ask(new NamedRequest.Show("first"))).isInstanceOf(NamedResponse.Refused.class);
  }

  @Test
  void n20LimitsAreNamedAndNothingIsApplied() {
    Leading small = new Leading(new NamedSettings.Limits(2, 1, 2, 9, 9));
    small.elected(7, 0);
    small.attach(ALICE);

    assertThat(small.ask(attaching(BOB, 1)))
        .hasFieldOrPropertyWithValue("reason", Reason.LIMIT)
        .hasFieldOrPropertyWithValue("detail", "there are 1 sessions, the limit of a cluster");
    assertThat(small.ask(small.keeping(ALICE, 0, 0, want(1, "a"), want(2, "b"), want(3, "c"))))
        .hasFieldOrPropertyWithValue("reason", Reason.LIMIT);
    assertThat(small.show("a").state()).isEqualTo(State.FREE);
  }

  @Test
  void n20WhoWaitsForANameThatSomebodyLeadsNeedsNoRoom() {
    Leading full = new Leading(new NamedSettings.Limits(1, 2, 9, 9, 9));
    full.elected(7, 0);
    full.attach(ALICE);
    full.say(ALICE, want(1, "a"));
    full.attach(BOB);

    full.ask(full.keeping(BOB, 0, 0, want(1, "a")));
    assertThat(full.show("a").waiting()).isEqualTo(1);
    assertThat(full.ask(full.keeping(BOB, 0, 0, want(1, "a"), want(2, "b"))))
        .hasFieldOrPropertyWithValue(
            "detail", "there would be more than 1 names, the limit of a cluster");
  }

  @Test
  void n20SoManyNamesBecomeFreeInOneStep() {
    Leading small = new Leading(new NamedSettings.Limits(9, 9, 9, 2, 9));
    small.elected(7, 0);
    small.attach(ALICE);
    small.say(ALICE, want(1, "a"), want(2, "b"), want(3, "c"));
    small.effects.clear();

    small.step(new NamedInput.Asked(99, "", new NamedRequest.Detach(ALICE)));
    assertThat(small.effects).filteredOn(NamedEffect.Changed.class::isInstance).hasSize(2);
    small.after(0);
    assertThat(small.effects).filteredOn(NamedEffect.Changed.class::isInstance).hasSize(3);
  }

  @Test
  void revocationOfAnEndedHoldLeavesItsSuccessorAlone() {
    Hold ended = leads(ALICE, "billing");
    leader.say(ALICE, new Operation.Release("billing", ended.token()));
    Hold next = leads(BOB, "billing");

    leader.ask(new NamedRequest.Revoke("billing", ended.token()));
    assertThat(leader.say(BOB)).noneMatch(SessionEvent.Lost.class::isInstance);

    leader.ask(new NamedRequest.Revoke("billing", next.token()));
    assertThat(leader.say(BOB)).contains(new SessionEvent.Lost("billing", next.token()));
  }

  @Test
  void revokedNameIsFreeWhenItsHolderHasStoppedOrCannotLeadAnyMore() {
    Hold hold = leads(ALICE, "billing");
    leader.ask(new NamedRequest.Revoke("billing"));
    assertThat(leader.say(ALICE)).contains(new SessionEvent.Lost("billing", hold.token()));
    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    leader.ask(leader.keeping(ALICE, 2, 0));
    assertThat(leader.holder("billing")).isNull();

    leader.say(ALICE, want(2, "billing"));
    leader.ask(new NamedRequest.Revoke("billing"));
    leader.after(TTL - 1);
    leader.say(ALICE);
    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    leader.after(1);
    assertThat(leader.holder("billing")).isNull();
  }

  @Test
  void revokedHolderIsNoWaiter() {
    leads(ALICE, "billing");
    leader.attach(BOB);
    leader.say(BOB, want(1, "billing"));
    leader.ask(new NamedRequest.Revoke("billing"));

    leader.say(ALICE, want(2, "billing"));

    assertThat(leader.holder("billing")).isEqualTo(ALICE.toString());
    assertThat(leader.show("billing").waiting()).isEqualTo(1);
  }

  private static NamedRequest.Candidacy candidacy(
      String instance, long number, NamedRequest.Held held) {
    return new NamedRequest.Candidacy("billing", "job", instance, number, TTL, "", held);
  }

  @Test
  void scriptLeadsByOneCallThatItRepeats() {
    NamedResponse.Candidature first =
        (NamedResponse.Candidature) leader.ask(candidacy("x", 1, null));
    Hold hold = first.held();

    assertThat(first.leaseMillis()).isEqualTo(TTL * 9 / 10);
    assertThat(refusal(candidacy("y", 1, null))).isEqualTo(Reason.ID_IN_USE);
    leader.after(TTL - 1);
    assertThat(leader.ask(candidacy("x", 2, null))).isEqualTo(first);

    leader.replaced(8, 5_000);
    assertThat(refusal(candidacy("x", 3, null))).isEqualTo(Reason.INHERITING);
    NamedRequest.Held held = new NamedRequest.Held(7, hold.token(), hold.ticket());
    assertThat(refusal(candidacy("x", 3, held))).isEqualTo(Reason.WRONG_TERM);
    held = new NamedRequest.Held(8, hold.token(), hold.ticket());
    assertThat(((NamedResponse.Candidature) leader.ask(candidacy("x", 4, held))).held().token())
        .isEqualTo(hold.token());

    leader.ask(new NamedRequest.Resignation("billing", "job", "x", 5));
    assertThat(leader.holder("billing")).isNull();
  }

  @Test
  void namesAreListedInOrderPageByPage() {
    leader.attach(ALICE);
    leader.say(ALICE, want(1, "b/2"), want(2, "a"), want(3, "b/1"), want(4, "c"));

    NamedResponse page = leader.ask(new NamedRequest.Browse("b/", "", 1));
    assertThat(((NamedResponse.Elections) page).elections())
        .extracting(NamedResponse.Election::name)
        .containsExactly("b/1");
    page = leader.ask(new NamedRequest.Browse("b/", "b/1", 9));
    assertThat(((NamedResponse.Elections) page).elections())
        .extracting(NamedResponse.Election::name)
        .containsExactly("b/2");
    assertThat(((NamedResponse.Elections) page).names()).isEqualTo(4);
    assertThat(((NamedResponse.Elections) page).inheritingMillis()).isZero();

    leader.replaced(8, 5_000);
    page = leader.ask(new NamedRequest.Browse("", "", 9));
    assertThat(((NamedResponse.Elections) page).names()).isZero();
    assertThat(((NamedResponse.Elections) page).inheritingMillis()).isEqualTo(5_000);
  }

  @Test
  void selectionNamesEachNameWithItsState() {
    leader.attach(ALICE);
    leader.say(ALICE, want(1, "a"), want(2, "b/1"), want(3, "c"));
    NamedRequest selection = NameSelection.request(List.of("c", "b", "a"));

    assertThat(((NamedResponse.Elections) leader.ask(selection)).elections())
        .extracting(each -> each.name() + " " + each.state())
        .containsExactly("c HELD", "b FREE", "a HELD");

    leader.replaced(8, 5_000);
    assertThat(((NamedResponse.Elections) leader.ask(selection)).elections())
        .extracting(each -> each.name() + " " + each.state())
        .containsExactly("c UNKNOWN", "b UNKNOWN", "a UNKNOWN");
  }
}

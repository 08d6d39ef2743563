package io.election.engine.named;

import static io.election.engine.named.Leading.ALICE;
import static io.election.engine.named.Leading.BOB;
import static io.election.engine.named.Leading.TTL;
import static io.election.engine.named.Leading.granted;
import static io.election.engine.named.Leading.want;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse.Attached;
import io.election.api.named.NamedResponse.Election.State;
import io.election.api.named.Operation;
import io.election.api.named.Operation.Reassert;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** N26, N27: Alice holds two names, and attaches 2 s into a wait of 3 s. The drift is a tenth. */
class GracePeriodTest {

  private final Leading leader = Leading.first();
  private Hold first;
  private Hold second;

  @BeforeEach
  void leaderCrashes() {
    leader.attach(ALICE);
    first = granted(leader.say(ALICE, want(1, "first")));
    second = granted(leader.say(ALICE, want(2, "second")));
    leader.replaced(8, TTL);
    leader.after(2_000);
  }

  private Attached attach(long number, int pendingNames) {
    return (Attached)
        leader.ask(
            new NamedRequest.Attach(
                ALICE, number, TTL, new Client("", ""), 0, List.of(), pendingNames));
  }

  private void send(Attached attached, Operation... operations) {
    leader.ask(
        new NamedRequest.KeepAlive(ALICE, attached.incarnation(), 1, List.of(operations), 0, 0));
  }

  private void assertWaitsUntil(long millis) {
    leader.after(millis - 1 - leader.nowMillis);
    assertThat(leader.show("other").state()).isEqualTo(State.UNKNOWN);
    leader.after(1);
    assertThat(leader.show("other").state()).isEqualTo(State.FREE);
  }

  @Test
  void waitCoversAnExtensionAndDoesNotReopen() {
    assertThat(attach(2, 2).extensionMillis()).isEqualTo(2_700);
    assertWaitsUntil(5_000);

    assertThat(attach(3, 2).extensionMillis()).isZero();
    assertThat(leader.show("other").state()).isEqualTo(State.FREE);
  }

  @Test
  void clientThatReportsNoNamesChangesNothing() {
    assertThat(attach(2, 0).extensionMillis()).isZero();
    assertWaitsUntil(3_000);
  }

  @Test
  void promptHolderDelaysNoGrant() {
    attach(2, 2);
    send(attach(2, 2), new Reassert(first), new Reassert(second));

    assertWaitsUntil(3_000);
  }

  @Test
  void lastReassertionEndsAProlongedWait() {
    Attached attached = attach(2, 2);
    leader.attach(BOB);
    leader.say(BOB, want(1, "other"), want(2, "second"));
    leader.after(2_000);
    assertThat(leader.holder("other")).isNull();

    send(attached, new Reassert(first), new Reassert(second));
    leader.after(0);

    assertThat(leader.holder("other")).isEqualTo(BOB.toString());
    assertThat(leader.show("second").token()).isEqualTo(second.token());
  }

  /** The refusal may never reach the client. */
  @Test
  void repeatedAndRefusedReassertionsDoNotCount() {
    Hold unsigned = new Hold("second", 2, second.token(), "wrong");
    send(attach(2, 2), new Reassert(first), new Reassert(first), new Reassert(unsigned));

    assertWaitsUntil(5_000);
  }

  @Test
  void waitLastsFourTtlsAtMost() {
    for (int repetition = 0; repetition < 4; repetition++) {
      assertThat(attach(2, 2).extensionMillis()).isEqualTo(2_700);
      leader.after(2_000);
    }

    assertThat(attach(2, 2).extensionMillis()).isEqualTo(1_800);
    assertWaitsUntil(12_000);
  }

  @Test
  void secondIncarnationGetsNoExtensionAndEndsNone() {
    attach(2, 2);
    leader.after(500);

    assertThat(attach(3, 2).extensionMillis()).isZero();
    assertWaitsUntil(5_000);
  }

  @Test
  void leaderThatSucceedsItselfKeepsItsPromise() {
    attach(2, 2);
    leader.after(1_500);
    leader.elected(9, TTL);

    assertWaitsUntil(5_000);
  }

  @Test
  void heirKeepsThePromiseWithAMarginForDrift() {
    attach(2, 2);
    leader.after(2_100);
    List<String> parts = new ArrayList<>();
    assertThat(leader.write(true, parts)).isTrue();
    leader.replaced(9, TTL);
    leader.step(new NamedInput.TableInherited(parts));

    assertWaitsUntil(5_100);
  }
}

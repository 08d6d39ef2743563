package io.election.engine.named;

import static io.election.engine.named.Leading.ALICE;
import static io.election.engine.named.Leading.BOB;
import static io.election.engine.named.Leading.TTL;
import static io.election.engine.named.Leading.attaching;
import static io.election.engine.named.Leading.want;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** N20: the memory of names and sessions is bounded, and holders keep what they have. */
class FootprintTest {

  private static final long BYTES = 16 * 1024;

  private static Leading leading(long bytes, long term, long inheritedMillis) {
    Leading leading = new Leading(NamedSettings.Limits.DEFAULT.withBytes(bytes));
    leading.elected(term, inheritedMillis);
    return leading;
  }

  /** Returns how many operations of a new session are taken before one is refused. */
  private static int fill(Leading leader, UUID session, IntFunction<Operation> operation) {
    leader.attach(session);
    for (int i = 1; i < 1_000; i++) {
      if (leader.ask(leader.keeping(session, 0, 0, operation.apply(i)))
          instanceof NamedResponse.Refused refused) {
        assertThat(refused.reason()).isEqualTo(Reason.LIMIT);
        assertThat(refused.detail()).contains(" KiB, the limit for the leader's heap");
        return i - 1;
      }
    }
    throw new AssertionError("nothing was refused");
  }

  /** Takes the memory up to which a leader ships its table and has a reserve for the holders. */
  private static int fillHalf(Leading leader, IntFunction<Operation> operation) {
    int names = fill(leading(BYTES / 2, 7, 0), ALICE, operation);
    leader.attach(ALICE);
    for (int i = 1; i <= names; i++) {
      leader.say(ALICE, operation.apply(i));
    }
    return names;
  }

  private static int room(IntFunction<Operation> operation) {
    return fill(leading(BYTES, 7, 0), ALICE, operation);
  }

  private static Operation[] claims(Leading leader) {
    return leader.say(ALICE).stream()
        .map(event -> new Operation.Reassert(((SessionEvent.Granted) event).hold()))
        .toArray(Operation[]::new);
  }

  private static List<String> table(Leading leader) {
    List<String> parts = new ArrayList<>();
    assertThat(leader.write(true, parts)).isTrue();
    return parts;
  }

  @Test
  void longNamesAndLettersOutsideAsciiTakeMoreRoom() {
    assertThat(room(i -> want(i, "n" + i))).isEqualTo(47);
    assertThat(room(i -> want(i, "n".repeat(100) + i))).isEqualTo(21);
    assertThat(room(i -> want(i, "ü".repeat(100) + i))).isEqualTo(6);
  }

  @Test
  void wishesForOneNameAndUnreadEventsAreBoundedToo() {
    assertThat(room(i -> want(i, "n"))).isEqualTo(48);
    assertThat(room(i -> new Operation.Reassert(new Hold("n", i, 1, "forged")))).isEqualTo(73);
  }

  @Test
  void aFullLeaderRefusesSessionsAndRenewsHolders() {
    Leading leader = leading(BYTES, 7, 0);
    fill(leader, ALICE, i -> want(i, "n" + i));

    assertThat(leader.ask(attaching(BOB, 1))).hasFieldOrPropertyWithValue("reason", Reason.LIMIT);
    assertThat(leader.ask(new NamedRequest.Candidacy("n1", "id", "i", 1, TTL, "", null)))
        .hasFieldOrPropertyWithValue("reason", Reason.LIMIT);
    for (int i = 0; i < 3; i++) {
      leader.after(TTL - 1);
      leader.say(ALICE);
    }
    assertThat(leader.holder("n1")).isEqualTo(ALICE.toString());
  }

  @Test
  void allRoomComesBackHoweverSessionsEnd() {
    Leading leader = leading(BYTES, 7, 0);
    int first = fill(leader, ALICE, i -> want(i, "n" + i % 20));
    for (int round = 0; round < 60; round++) {
      leader.ask(new NamedRequest.Revoke("n1"));
      leader.after(1);
      leader.attach(ALICE);
      if (round % 2 == 0) {
        leader.ask(new NamedRequest.Detach(ALICE));
      }
      leader.after(TTL);

      assertThat(fill(leader, ALICE, i -> want(i, "n" + i % 20))).isEqualTo(first);
    }
  }

  @Test
  void holdersKeepTheirNamesAfterACrashThoughOthersHaveFilledTheNewLeader() {
    Leading old = leading(BYTES, 7, 0);
    int names = fillHalf(old, i -> want(i, "n" + i));
    Operation[] claims = claims(old);
    Leading next = leading(BYTES, 8, 5_000);
    fill(next, BOB, i -> want(i, "other" + i));

    next.attach(ALICE);

    assertThat(next.say(ALICE, claims))
        .hasSize(names)
        .hasOnlyElementsOfType(SessionEvent.Kept.class);
    assertThat(table(next)).as("it has no room for the copies").containsExactly("");
    assertThat(next.effects).hasAtLeastOneElementOfType(NamedEffect.Warning.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void holdersReassertAFullTableAfterACrashOrAHandOver(boolean handsOver) {
    Leading old = leading(BYTES, 7, 0);
    int names = fill(old, ALICE, i -> want(i, "n" + i));
    Operation[] claims = claims(old);
    Leading next = leading(BYTES, 8, 5_000);
    if (handsOver) {
      next.step(new NamedInput.TableInherited(table(old)));
      assertThat(old.effects).hasAtLeastOneElementOfType(NamedEffect.Warning.class);
    }
    assertThat(next.show("n1").state()).isEqualTo(NamedResponse.Election.State.UNKNOWN);

    next.attach(ALICE);

    assertThat(next.say(ALICE, claims))
        .hasSize(names)
        .hasOnlyElementsOfType(SessionEvent.Kept.class);
  }

  @Test
  void theReserveTakesHalfOfAFullTableIfOthersHaveFilledTheNewLeader() {
    Leading old = leading(BYTES, 7, 0);
    int names = fill(old, ALICE, i -> want(i, "n" + i));
    Operation[] claims = claims(old);
    Leading next = leading(BYTES, 8, 5_000);
    fill(next, BOB, i -> want(i, "o" + i));

    int kept = fill(next, ALICE, i -> claims[i - 1]);

    assertThat(kept).as("half, less the room for the session").isEqualTo(names / 2 - 1);
    assertThat(next.holder("n" + kept)).isEqualTo(ALICE.toString());
  }

  @Test
  void anEqualHeirTakesTheLargestTableAndASmallOneWaitsAsAfterACrash() {
    Leading leader = leading(BYTES, 7, 0);
    fillHalf(leader, i -> want(i, "n".repeat(200) + i));
    List<String> parts = table(leader);
    Leading equal = leading(BYTES, 8, 5_000);
    Leading small = leading(BYTES / 4, 8, 5_000);

    equal.step(new NamedInput.TableInherited(parts));
    small.step(new NamedInput.TableInherited(parts));

    String name = "n".repeat(200) + 1;
    assertThat((long) parts.get(0).length())
        .isLessThan(NamedSettings.Limits.DEFAULT.withBytes(BYTES).longestTable());
    assertThat(equal.holder(name)).isEqualTo(ALICE.toString());
    assertThat(small.show(name).state()).isEqualTo(NamedResponse.Election.State.UNKNOWN);
    assertThat(equal.effects).noneMatch(NamedEffect.TableDropped.class::isInstance);
    assertThat(small.effects)
        .containsOnlyOnce(new NamedEffect.TableDropped(NamedEffect.TableDropped.TOO_LARGE));
  }

  @Test
  void theHeapOfTheSystemdUnitHoldsTheMostNamesAndSessions() {
    // The serial collector keeps one survivor space of -Xmx256m back.
    assertThat(NamedSettings.Limits.ofHeap(247L << 20).bytes())
        .isGreaterThan(
            100_000 * Footprint.ofName("n".repeat(20))
                + 20_000L * (Footprint.SESSION_BYTES + 8 * 40));
  }

  @Test
  void theSmallestHeapHoldsTenThousandNamesOfAThousandSessions() {
    Leading leader = leading(NamedSettings.Limits.ofHeap(30L << 20).bytes(), 7, 0);
    for (int client = 0; client < 1_000; client++) {
      UUID session = new UUID(1, client);
      leader.attach(session);
      for (int i = 1; i <= 10; i++) {
        assertThat(leader.say(session, want(i, "reports/tenant-" + client + "/" + i))).hasSize(i);
      }
    }
  }
}

package io.election.client.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest.Attach;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Attached;
import io.election.api.named.NamedResponse.KeptAlive;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.client.named.ClientSession.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** N29: a holder of 100 names has attached to a new leader at 1 s. Its lease is 3 s. */
class ReassertionTest {

  private static final long MILLI = 1_000_000;
  private static final long LEASE = 3_000;
  private static final String LAST = "name-199";
  private static final NamedResponse ENDED =
      new NamedResponse.Refused(NamedResponse.Reason.SESSION_ENDED, "", 0, 0);

  private final ClientSession client =
      new ClientSession(new UUID(1, 2), new Client("c", ""), LEASE);
  private Sent attach;
  private Sent page;

  @BeforeEach
  void leaderChanges() {
    List<SessionEvent> grants = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      client.want("name-" + (99 + i), 0);
      grants.add(new SessionEvent.Granted(new Hold("name-" + (99 + i), i, i, "ticket")));
    }
    answer(next(0), attached(7, 0), 0);
    answer(next(0), new KeptAlive(100, 1, grants), 0);
    answer(next(0), ENDED, 0);
    attach = next(1_000);
    answer(attach, attached(8, LEASE), 1_000);
    page = next(1_000);
  }

  @Test
  void aRepeatedAttachExtendsPendingNamesAndAKeepAliveDoesNot() {
    keep(page, 1_500);
    keep(next(1_500), 1_900);
    next(1_900);
    assertThat(client.leaseEndNanos(LAST)).isEqualTo(4_000 * MILLI);
    assertThat(client.wakeUpAtNanos()).isEqualTo(2_000 * MILLI);

    Sent repeated = next(2_000);
    assertThat(repeated.request()).isEqualTo(attach.request());
    assertThat(client.next(2_400 * MILLI)).isNull();
    answer(repeated, attached(8, LEASE), 2_500);

    assertThat(client.leaseEndNanos(LAST)).isEqualTo(5_000 * MILLI);
  }

  @Test
  void pagesGrowAfterAPromptAnswerAndShrinkAfterASlowOne() {
    keep(page, 1_010);
    Sent second = next(1_010);
    answer(second, new KeptAlive(20, 21, List.of()), 1_500);

    assertThat(operations(page)).hasSize(20);
    assertThat(operations(second)).hasSize(80);
    assertThat(operations(next(1_500))).hasSize(20);
  }

  @Test
  void aPageThatHasQueuedDelaysTheNextOneButNoExtension() {
    keep(page, 1_600);
    assertThat(client.next(1_999 * MILLI)).isNull();

    assertThat(next(2_000).request()).isEqualTo(attach.request());

    assertThat(client.wakeUpAtNanos()).isEqualTo(2_200 * MILLI);
    assertThat(operations(next(2_200))).hasSize(20);
  }

  @Test
  void noAttachIsRepeatedOnceAllNamesAreKept() {
    keep(page, 1_000);
    keep(next(1_000), 1_000);

    assertThat(operations(next(2_500))).isEmpty();
    assertThat(client.next(2_500 * MILLI)).isNull();
  }

  /** So answers a leader whose wait is about to end, or one of 0.3.0 after one ttl. */
  @Test
  void afterAShortExtensionAllNamesGoOutAtOnce() {
    answer(next(2_000), attached(8, 2_500), 2_000);

    assertThat(operations(next(2_000))).hasSize(100);
    assertThat(client.leaseEndNanos(LAST)).isEqualTo(4_500 * MILLI);
    assertThat(client.next(4_000 * MILLI)).isNull();
  }

  @Test
  void anotherIncarnationHearsOfTheKeptNamesToo() {
    keep(page, 1_500);

    answer(next(2_000), attached(9, 0), 2_000);

    Sent again = next(2_000);
    assertThat(((KeepAlive) again.request()).incarnation()).isEqualTo(9);
    assertThat(operations(again)).hasSize(100);
    assertThat(client.leaseEndNanos("name-100")).isEqualTo(4_000 * MILLI);
  }

  @Test
  void theNumberStaysIfALostRepetitionMayHaveReachedTheNextLeader() {
    client.failed(next(2_000), 2_100 * MILLI);
    answer(page, ENDED, 2_100);

    assertThat(next(2_500).request()).isEqualTo(attach.request());
  }

  @Test
  void aLateAnswerDoesNotReviveAnIncarnation() {
    Sent repeated = next(2_000);
    answer(page, ENDED, 2_100);

    answer(repeated, attached(8, LEASE), 2_200);

    assertThat(next(3_000).request()).isEqualTo(attach.request());
    assertThat(client.leaseEndNanos(LAST)).isEqualTo(4_000 * MILLI);
  }

  /** The next leader would end its wait one reassertion too early. */
  @Test
  void aNameThatTheRepetitionDidNotReportGetsNoExtension() {
    client.want("new", 2_000 * MILLI);
    Sent repeated = next(2_000);
    SessionEvent grant = new SessionEvent.Granted(new Hold("new", 101, 101, "ticket"));
    answer(page, new KeptAlive(20, 1, List.of(grant)), 2_100);

    answer(repeated, attached(9, LEASE), 2_200);

    assertThat(client.leaseEndNanos("new")).isEqualTo(4_000 * MILLI);
    answer(next(2_200), ENDED, 2_200);
    assertThat((Attach) next(2_200).request())
        .returns(3L, Attach::number)
        .returns(101, Attach::pendingNames);
  }

  private static Attached attached(long incarnation, long extensionMillis) {
    return new Attached(incarnation, LEASE, 0, null, extensionMillis);
  }

  private Sent next(long atMillis) {
    return Objects.requireNonNull(client.next(atMillis * MILLI));
  }

  private void answer(Sent sent, NamedResponse response, long atMillis) {
    client.answered(sent, response, atMillis * MILLI);
  }

  private void keep(Sent sent, long atMillis) {
    List<SessionEvent> kept =
        operations(sent).stream()
            .map(operation -> ((Operation.Reassert) operation).hold())
            .<SessionEvent>map(hold -> new SessionEvent.Kept(hold.name(), hold.token()))
            .toList();
    long first = ((KeepAlive) sent.request()).firstOperation();
    answer(sent, new KeptAlive(first + kept.size() - 1, first, kept), atMillis);
  }

  private static List<Operation> operations(Sent sent) {
    return ((KeepAlive) sent.request()).operations();
  }
}

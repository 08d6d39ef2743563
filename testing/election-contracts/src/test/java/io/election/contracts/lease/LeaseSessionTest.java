package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.LeaseSession.Answer;
import io.election.client.lease.LeaseSession.Call;
import io.election.client.lease.LeaseSession.Change;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What a client has to keep to, rule by rule. Its ttl is 10 s, and its lease 9 s. */
class LeaseSessionTest {

  private static final long SECOND = 1_000_000_000;

  private final AtomicLong clock = new AtomicLong();
  private final LeaseBackend server = new RecordBackend(new RecordsInMemory(), clock::get);
  private final LeaseSession client =
      new LeaseSession(new Owner("ada", "", "1"), Duration.ofSeconds(10), 0.1);

  private Call next(long atSeconds) {
    clock.set(atSeconds * SECOND);
    List<Call> calls = client.next(clock.get());
    assertThat(calls).hasSize(1);
    return calls.get(0);
  }

  private Answer answer(long atSeconds) throws LeaseException {
    return next(atSeconds).make(server);
  }

  private Grant leads() throws LeaseException {
    client.want("billing");
    answer(0).tell(SECOND);
    Grant grant = client.grant("billing", SECOND);
    assertThat(client.takeChanges()).containsExactly(new Change.Acquired(grant));
    return grant;
  }

  @Test
  void g1LeaseCountsFromBeforeTheCall() throws LeaseException {
    leads();

    assertThat(client.grant("billing", 9 * SECOND - 1)).isNotNull();
    assertThat(client.grant("billing", 9 * SECOND)).isNull();
  }

  @Test
  void renewalMakesItLonger() throws LeaseException {
    leads();

    answer(2).tell(8 * SECOND);

    assertThat(client.leaseEndNanos("billing")).isEqualTo(11 * SECOND);
    assertThat(client.takeChanges()).isEmpty();
  }

  @Test
  void g5RenewalThatComesLateRevivesNothing() throws LeaseException {
    Grant grant = leads();
    Answer late = answer(2);

    late.tell(10 * SECOND);

    assertThat(client.grant("billing", 10 * SECOND)).isNull();
    assertThat(client.takeChanges()).containsExactly(new Change.Lost(grant, false));
    answer(10).tell(10 * SECOND);
    assertThat(client.grant("billing", 10 * SECOND))
        .extracting(Grant::token)
        .isEqualTo(grant.token() + 1);
  }

  @Test
  void grantThatComesWhenItsLeaseIsOverIsGivenBack() throws LeaseException {
    client.want("billing");

    answer(0).tell(9 * SECOND);

    assertThat(client.takeChanges()).isEmpty();
    assertThat(client.hasReleasedAll()).isFalse();
  }

  @Test
  void failedRenewalIsRepeatedSoon() throws LeaseException {
    leads();

    next(2).failed(3 * SECOND);

    assertThat(client.wakeUpAtNanos()).isEqualTo(4 * SECOND);
    assertThat(client.grant("billing", 8 * SECOND)).isNotNull();
  }

  @Test
  void serverThatIsDownIsAskedLessAndLess() {
    client.want("billing");
    List<Long> pauses = new ArrayList<>();
    long now = 0;
    for (int failure = 0; failure < 6; failure++) {
      client.next(now).get(0).failed(now);
      pauses.add((client.wakeUpAtNanos() - now) / SECOND);
      now = client.wakeUpAtNanos();
    }

    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 10L, 10L);
  }

  @Test
  void nameThatIsLeftIsReleased() throws LeaseException {
    Grant grant = leads();

    client.leave("billing", SECOND);

    assertThat(client.takeChanges()).containsExactly(new Change.Lost(grant, false));
    answer(1).tell(SECOND);
    assertThat(client.hasReleasedAll()).isTrue();
    assertThat(server.observe("billing")).isEmpty();
  }

  @Test
  void troubleOutlastsTheLeaseThatItCost() throws LeaseException {
    leads();
    next(8).failed(8 * SECOND, "the row is locked");

    Call acquisition = next(9);

    assertThat(client.takeChanges()).singleElement().isInstanceOf(Change.Lost.class);
    assertThat(client.trouble(9 * SECOND)).contains("the row is locked");
    acquisition.make(server).tell(9 * SECOND);
    assertThat(client.trouble(9 * SECOND)).isEmpty();
  }
}

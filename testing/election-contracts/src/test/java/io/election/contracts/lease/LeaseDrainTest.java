package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LossReason;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.client.participation.ClientEffect;
import io.election.client.participation.ClientStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Draining on another server's leases, in virtual time (rules R2 to R4). */
class LeaseDrainTest {

  private static final long SECOND = 1_000_000_000L;
  private static final String BILLING = "billing";
  private static final String ELECTION = "the election";

  private long now;
  private boolean isCutOff;
  private final RecordBackend backend = new RecordBackend(new RecordsInMemory(), () -> now);
  private final LeaseSession session =
      new LeaseSession(new Owner("ada", "", "1"), Duration.ofSeconds(5), 0.05);
  private final ClientStates<String> participation =
      new ClientStates<>(session, Duration.ofSeconds(25));
  private long token;

  @BeforeEach
  void lead() throws LeaseException {
    participation.enter(BILLING, () -> ELECTION, now);
    assertThat(pass(1)).singleElement().isInstanceOf(ClientEffect.Began.class);
    token = session.grant(BILLING, now).token();
  }

  private List<ClientEffect<String>> pass(int seconds) throws LeaseException {
    List<ClientEffect<String>> effects = new ArrayList<>();
    for (long end = now + seconds * SECOND; now < end; now += SECOND / 10) {
      effects.addAll(participation.advance(now));
      for (LeaseSession.Call call : session.next(now)) {
        if (isCutOff) {
          call.failed(now);
        } else {
          call.make(backend).tell(now);
        }
      }
    }
    return effects;
  }

  @Test
  void transferWaitsForWorkThatTakesSeveralLeases() throws LeaseException {
    backend.prefer(BILLING, "bob");

    assertThat(pass(20))
        .hasSize(2)
        .startsWith(new ClientEffect.Ended<>(ELECTION, token, LossReason.TRANSFERRED));
    assertThat(participation.shows(BILLING, ELECTION, token)).isFalse();
    assertThat(session.grant(BILLING, now)).isNotNull();

    participation.workStopped(BILLING, token, now);
    assertThat(pass(1)).containsExactly(new ClientEffect.DrainEnded<>(ELECTION, false));
    assertThat(backend.observe(BILLING)).isEmpty();
  }

  @Test
  void closeJoinsADrainAndKeepsItsDeadline() throws LeaseException {
    participation.leave(BILLING, now);
    pass(20);
    participation.close(now);

    assertThat(pass(5)).isEmpty();
    assertThat(pass(1))
        .containsExactly(
            new ClientEffect.DrainEnded<>(ELECTION, true), new ClientEffect.Closed<>());
    assertThat(backend.observe(BILLING)).isEmpty();
  }

  @Test
  void leaseThatCannotBeRenewedEndsTheDrain() throws LeaseException {
    participation.close(now);
    pass(1);
    isCutOff = true;

    assertThat(pass(6))
        .containsExactly(
            new ClientEffect.DrainEnded<>(ELECTION, false), new ClientEffect.Closed<>());
    isCutOff = false;
    pass(10);
    assertThat(session.grant(BILLING, now)).as("acquired again").isNull();
  }
}

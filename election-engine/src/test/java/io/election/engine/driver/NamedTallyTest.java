package io.election.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.ElectionChange;
import io.election.api.named.NamedRequest;
import io.election.api.named.Numbered;
import io.election.engine.Mandate;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedInput;
import io.election.fixtures.ManualClock;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is measured of a leader of term 7, under a clock that only the test turns. */
class NamedTallyTest {

  private static final long TERM = 7;
  private static final Client BUILDER = new Client("builder-2", "10.0.0.5");

  private final ManualClock clock = new ManualClock();
  private final NamedElections elections = new NamedElections(ShownNode.NAMED);
  private final NamedDriver driver = new NamedDriver(elections, clock, () -> {});
  private final NamedTally tally = driver.tally();

  /** It has its lease, and clients may have had leases this long from an earlier leader. */
  private static Mandate inheriting(long millis) {
    return new Mandate(42, TERM, 0, Long.MAX_VALUE, millis, 15_000);
  }

  private void step(@Nullable Mandate mandate, NamedInput input) {
    driver.step(clock.getAsLong(), mandate, input).forEach(driver::carryOut);
  }

  private static NamedInput candidacy(long number) {
    return new NamedInput.Asked(
        number, "", new NamedRequest.Candidacy("billing", "job", "x", number, 5_000, "", null));
  }

  @Test
  void clientsNamesGrantsAndRenewalsAreCounted() {
    step(inheriting(0), candidacy(1));
    step(inheriting(0), candidacy(2));

    assertThat(tally.sessions()).isEqualTo(1);
    assertThat(tally.names()).isEqualTo(1);
    assertThat(tally.grants()).isEqualTo(1);
    assertThat(tally.keepAlives()).isEqualTo(2);
  }

  @Test
  void theShortestTtlIsThatOfAHolder() {
    NamedRequest idle = new NamedRequest.Attach(new UUID(0, 1), 1, 3_000, BUILDER);
    step(inheriting(0), new NamedInput.Asked(1, "", idle));
    step(inheriting(0), candidacy(2));
    clock.advance(Duration.ofSeconds(1));
    step(inheriting(0), candidacy(3));
    assertThat(tally.sessions()).isEqualTo(2);
    assertThat(tally.shortestTtl()).isEqualTo(Duration.ofSeconds(5));

    step(null, new NamedInput.WakeUp());
    assertThat(tally.shortestTtl()).isGreaterThan(Duration.ofDays(1));
  }

  @Test
  void whoLeadsNoMoreHasNoClientsButHasCounted() {
    step(inheriting(0), candidacy(1));
    step(null, new NamedInput.WakeUp());

    assertThat(tally.sessions()).isZero();
    assertThat(tally.names()).isZero();
    assertThat(tally.grants()).isEqualTo(1);
  }

  @Test
  void newLeaderSaysHowLongItWaitsForHoldersOfTheOneBefore() {
    assertThat(tally.inheriting()).isZero();
    step(inheriting(5_000), new NamedInput.WakeUp());

    assertThat(tally.inheriting()).isEqualTo(Duration.ofSeconds(5));
    clock.advance(Duration.ofSeconds(2));
    assertThat(tally.inheriting()).isEqualTo(Duration.ofSeconds(3));
    clock.advance(Duration.ofSeconds(9));
    assertThat(tally.inheriting()).isZero();
  }

  @Test
  void whatAnEarlierLeaderGrantedIsNotCountedAgain() {
    tally.count(changed(BUILDER, Numbered.of(TERM - 1, 1)), TERM);
    tally.count(changed(null, Numbered.NONE), TERM);
    assertThat(tally.grants()).isZero();

    tally.count(changed(BUILDER, Numbered.of(TERM, 1)), TERM);
    assertThat(tally.grants()).isEqualTo(1);
  }

  private static NamedEffect changed(@Nullable Client holder, long token) {
    return new NamedEffect.Changed(new ElectionChange("billing", holder, token));
  }

  /** Rule N16. */
  @Test
  void twoThatSayThatTheyLeadOneNameAreCounted() {
    tally.count(new NamedEffect.Conflict("billing", 2, 1), TERM);

    assertThat(tally.conflicts()).isEqualTo(1);
  }
}

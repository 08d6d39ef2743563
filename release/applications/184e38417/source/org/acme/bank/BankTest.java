package org.acme.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LockBusyException;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.election.test.FakeRun;
import io.election.test.FakeScheduler;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** The application's own test, with the fakes. */
@SpringBootTest(
    classes = Bank.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "bank.database=jdbc:h2:mem:bank;DB_CLOSE_DELAY=-1",
      "spring.jpa.hibernate.ddl-auto=none"
    })
@AutoConfigureFakeElection
@AutoConfigureFakeScheduler
@DirtiesContext
public class BankTest {

  private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

  @Autowired FakeElection election;
  @Autowired FakeElections elections;
  @Autowired FakeScheduler scheduler;
  @Autowired Accounts accounts;
  @Autowired DataSource database;

  @Test
  public void busyAccountLeavesTheOthersFree() {
    elections.occupyLock(LockNames.of("account", 42));
    assertThatThrownBy(() -> accounts.look(42)).isInstanceOf(LockBusyException.class);
    assertThatThrownBy(() -> accounts.total(List.of(43L, 42L)))
        .isInstanceOf(LockBusyException.class);
    assertThat(accounts.look(43)).isEqualTo(43);

    elections.freeLock(LockNames.of("account", 42));
    assertThat(accounts.look(42)).isEqualTo(42);
  }

  @Test
  public void outageRefusesEachAccount() {
    elections.beginOutage();
    assertThatThrownBy(() -> accounts.look(7))
        .isInstanceOfSatisfying(
            NotLeaderException.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(NotLeaderException.Reason.OUTAGE));

    elections.endOutage();
    assertThat(accounts.look(7)).isEqualTo(7);
  }

  @Test
  public void onlyTheLeaderPaysInterestAndItsFailedAttemptLeavesNothing() {
    election.leaderIs(2);
    assertThat(scheduler.fire("interest", NOON)).isFalse();

    election.grant();
    assertThatThrownBy(() -> scheduler.fire("interest", NOON)).hasMessageContaining("are late");
    assertThat(scheduler.fire(new FakeRun("interest", NOON).withAttempt(2))).isTrue();

    assertThat(attempts("interest")).containsExactly(2);
  }

  @Test
  public void closingNeedsItsLock() {
    elections.occupyLock("books");
    assertThat(scheduler.fire("closing", NOON)).isFalse();

    elections.freeLock("books");
    assertThat(scheduler.fire("closing", NOON)).isTrue();

    assertThat(attempts("closing")).containsExactly(1);
  }

  private Iterable<Integer> attempts(String work) {
    return new JdbcTemplate(database)
        .queryForList("select attempt from entry where work = ?", Integer.class, work);
  }
}

package org.acme.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderCall;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.election.test.FakeRun;
import io.election.test.FakeScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** The application's own test, with the kit. */
@SpringBootTest(
    classes = {Bank.class, Mailer.class},
    properties = "election.campaign=on-demand")
@AutoConfigureFakeElection
@AutoConfigureFakeScheduler
@DirtiesContext
public class BankTest {

  private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

  @Autowired FakeElection election;
  @Autowired FakeElections elections;
  @Autowired FakeScheduler scheduler;
  @Autowired Accounts accounts;

  private final List<Object> done = new ArrayList<>();

  @Test
  public void busyLockSkipsABooking() {
    elections.occupyLock("accounts");
    accounts.bookOrSkip(() -> done.add("busy"));
    assertThat(elections.runExclusively("accounts", Duration.ZERO, () -> {})).isFalse();

    elections.freeLock("accounts");
    accounts.bookOrSkip(() -> done.add("free"));

    assertThat(done).containsExactly("free");
  }

  @Test
  public void mailIsSentAtTheThirdAttempt() {
    election.grant();
    assertThatThrownBy(() -> scheduler.fire("mail", NOON)).hasMessage("no mail");
    assertThat(scheduler.fire(new FakeRun("mail", NOON).withAttempt(3))).isTrue();
  }

  @Test
  public void jobInCodeSeesItsDueTime() {
    election.grant();
    scheduler
        .job("interest")
        .cron("0 0 12 * * *")
        .schedule(() -> done.add(LeaderCall.current().due().orElseThrow()));

    assertThat(scheduler.fire("interest", NOON)).isTrue();

    assertThat(done).containsExactly(NOON);
    assertThat(scheduler.ids()).containsExactly("interest");
    assertThat(scheduler.cancel("interest")).isTrue();
  }
}

package org.acme.refunds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.NotLeaderException;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.test.FakeElections;
import io.election.test.FakeRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** The application's own test, with the kit. */
@SpringBootTest(classes = Shop.class, properties = "election.campaign=on-demand")
@AutoConfigureFakeElection
@DirtiesContext
public class RefundsTest {

  @Autowired FakeElections elections;
  @Autowired Refunds refunds;
  @Autowired Reports reports;

  private final List<String> done = new ArrayList<>();

  @Test
  public void onlyTheLeaderPays() {
    elections.election("refunds").leaderIs(2);
    refunds.payOrSkip(() -> done.add("follower"));
    assertThatThrownBy(() -> refunds.pay(() -> done.add("follower")))
        .isInstanceOf(NotLeaderException.class);

    elections.election("refunds").grant(7);

    assertThat(refunds.pay(() -> done.add("leader"))).isEqualTo(7);
    assertThat(done).containsExactly("leader");
  }

  @Test
  public void orderIsShippedUnlessAnotherNodeHasIt() {
    elections.election("orders/2").leaderIs(2);

    assertThat(reports.ship(1, () -> done.add("first"))).isTrue();
    assertThat(reports.ship(2, () -> done.add("second"))).isFalse();
    assertThat(done).containsExactly("first");
  }

  @Test
  public void reportSeesItsRun() {
    FakeRun run = new FakeRun("report-acme", Instant.EPOCH).withAttempt(2);

    run.run(() -> Reports.describeRun(done::add));
    run.loseLease();
    run.run(() -> Reports.describeRun(done::add));

    assertThat(done)
        .containsExactly(
            "job=report-acme attempt=2 mayWork=true", "job=report-acme attempt=2 mayWork=false");
  }
}

package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.contracts.ElectionContract;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The election for tests keeps what a real one promises. */
class FakeElectionContractTest extends ElectionContract {

  @Override
  protected Subject start() {
    FakeElection election = new FakeElection();
    return new Subject() {

      @Override
      public Election election() {
        return election;
      }

      @Override
      public ElectionMonitor monitor() {
        return election;
      }

      @Override
      public void win() {
        election.grant();
      }

      @Override
      public void lose() {
        election.revoke();
      }

      @Override
      public void stop() {
        election.stop();
      }
    };
  }

  @Test
  void waitForALeaderEndsWithOneAndAtTheStop() throws InterruptedException {
    FakeElection fake = new FakeElection();
    assertThat(fake.awaitLeader(Duration.ofMillis(1))).isEmpty();
    fake.leaderIs(2);
    assertThat(fake.awaitLeader(Duration.ofDays(1)).orElseThrow().id()).isEqualTo("2");

    fake.nobodyLeads();
    fake.stop();
    assertThat(fake.awaitLeader(Duration.ofDays(1))).isEmpty();
  }
}

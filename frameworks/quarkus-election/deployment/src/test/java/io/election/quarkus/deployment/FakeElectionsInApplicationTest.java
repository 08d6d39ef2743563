package io.election.quarkus.deployment;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A test that decides the named elections of an application. */
class FakeElectionsInApplicationTest {

  private static final int HANG_GUARD_SECONDS = 30;

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(TestElections.class, Invoices.class))
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Inject TestElections elections;
  @Inject Invoices invoices;

  @Inject
  @Named("billing")
  Election billing;

  @Singleton
  static class TestElections extends FakeElections {}

  @ApplicationScoped
  static class Invoices {

    final BlockingQueue<Class<?>> turns = new LinkedBlockingQueue<>();

    @Scheduled(every = "1s")
    @LeaderOnly("billing")
    void issue() {}

    @LeaderOnly(value = "billing", onFollower = OnFollower.THROW)
    int count() {
      return 1;
    }

    void done(@Observes SuccessfulExecution turn) {
      turns.add(SuccessfulExecution.class);
    }

    void skipped(@Observes SkippedExecution turn) {
      turns.add(SkippedExecution.class);
    }

    BlockingQueue<Class<?>> turns() {
      return turns;
    }
  }

  @Test
  void methodIsForTheLeaderOfItsName() {
    FakeElection decided = elections.election("billing");
    decided.leaderIs(2);
    assertThatThrownBy(() -> invoices.count())
        .isInstanceOf(NotLeaderException.class)
        .hasMessageEndingWith(
            "Invoices.count() is for the leader of billing only: this application does not lead, another replica does, in term "
                + decided.status().term());

    decided.nobodyLeads();
    decided.grant();
    assertThat(billing.isLeader()).isTrue();
    assertThat(invoices.count()).isEqualTo(1);
  }

  @Test
  void turnThatIsSkippedIsToldAsSkipped() throws Exception {
    FakeElection decided = elections.election("billing");
    decided.nobodyLeads();
    invoices.turns().clear();
    while (next() != SkippedExecution.class) {
      // One that began before.
    }

    decided.grant();
    while (next() != SuccessfulExecution.class) {
      // One that began before.
    }
  }

  private Class<?> next() throws InterruptedException {
    Class<?> turn = invoices.turns().poll(HANG_GUARD_SECONDS, SECONDS);
    assertThat(turn).as("awaited").isNotNull();
    return turn;
  }
}

package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.LeadershipAcquired;
import io.election.api.lease.BackendElections;
import io.election.api.lease.LeaseBackendProvider;
import io.election.layers.OwnBackends;
import io.election.layers.ReentryContract;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The part of the frameworks' contract that enters a name again, on a third party's provider. */
class QuarkusReentryTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes
                      .addClasses(ReentryContract.class, OwnBackends.class, Billing.class)
                      .addAsServiceProvider(LeaseBackendProvider.class, OwnBackends.Provider.class))
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("%test.election.engine", "own-provider");

  @Inject ReentryContract work;
  @Inject Elections elections;
  @Inject ElectionMonitor monitor;
  @Inject Billing billing;

  @Singleton
  static class Billing {

    final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();

    @Inject
    @Named(ReentryContract.NAME)
    Election election;

    void acquired(@Observes @Named(ReentryContract.NAME) LeadershipAcquired event) {
      tokens.add(event.term());
    }
  }

  @Test
  @Timeout(120)
  void nameThatIsEnteredAgainLeadsAgain() throws Exception {
    ReentryContract.check(work, elections);

    assertThat(billing.election).isSameAs(elections.election(ReentryContract.NAME));
    assertThat(billing.tokens.take()).isLessThan(billing.tokens.take());
    assertThat(monitor.engine().name()).isEqualTo("own-provider");
    assertThat(elections).isInstanceOf(BackendElections.class);
  }
}

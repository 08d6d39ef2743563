package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.log.LogQueue;
import io.election.test.FakeElection;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A leader's stream works without a warning. Overrides and products that keep their guard start.
 */
class UnguardedWorkWarningsTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withEmptyApplication()
          .overrideConfigKey("quarkus.http.test-port", "0")
          .setLogRecordPredicate(
              line ->
                  "io.election".equals(line.getLoggerName())
                      && line.getLevel().equals(Level.WARNING))
          .assertLogRecords(log -> assertThat(log).isEmpty());

  @Inject TestElection election;
  @Inject Sales sales;

  @Singleton
  static class TestElection extends FakeElection {}

  @Singleton
  static class Sales {
    @LeaderOnly(onFollower = OnFollower.THROW)
    Multi<Integer> report() {
      return Multi.createFrom().items(1, 2);
    }
  }

  @Singleton
  static class Sweeper {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void sweep() {}
  }

  @Singleton
  @Unremovable
  static class NightSweeper extends Sweeper {
    @Override
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void sweep() {}

    @Produces
    @Identifier("nightly")
    Sales nightly(Sales bean) {
      return bean;
    }
  }

  @Test
  void applicationStartsAndItsLazyResultWorks() {
    election.grant();

    assertThat(sales.report().subscribe().asIterable()).containsExactly(1, 2);
    assertThat(LogQueue.shared().flush(Duration.ofMinutes(1))).isTrue();
  }
}

package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.fail;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.layers.ExclusiveContract;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Singleton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application that expects {@code @LeaderOnly} to take a lock does not start. */
class OnDemandRefusalTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClass(Stock.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("election.campaign", "on-demand")
          .assertException(
              refusal -> ExclusiveContract.checkOnDemand(String.valueOf(refusal.getMessage())));

  @Singleton
  static class Stock {
    @LeaderOnly(value = "stock", onFollower = OnFollower.SKIP)
    void sell() {}
  }

  @Test
  void doesNotStart() {
    fail("it started");
  }
}

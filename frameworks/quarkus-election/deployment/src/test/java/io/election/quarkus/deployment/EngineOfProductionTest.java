package io.election.quarkus.deployment;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The test of an application whose configuration for production names an engine. */
class EngineOfProductionTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClass(Production.class))
          .overrideConfigKey("election.engine", "production")
          .overrideConfigKey("election.client.ttl", "1m")
          .overrideConfigKey("node.id", "of-the-application")
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Inject Election own;

  @Inject
  @Named("billing")
  Election billing;

  @Singleton
  static class Production implements LeaseBackendFactory {

    @Override
    public String name() {
      return "production";
    }

    @Override
    public LeaseBackend open(LongSupplier clock, Duration ttl) {
      throw new AssertionError("a test takes part in the elections of production");
    }
  }

  @Test
  void leadsOnANodeOfItsOwn() throws InterruptedException {
    assertThat(own.awaitLeadership(Duration.ofMinutes(1))).isPresent();
    assertThat(billing.awaitLeadership(Duration.ofMinutes(1))).isPresent();
    assertThat(get("/elections").statusCode()).isEqualTo(200);
  }
}

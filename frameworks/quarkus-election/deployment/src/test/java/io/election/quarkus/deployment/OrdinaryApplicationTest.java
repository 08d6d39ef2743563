package io.election.quarkus.deployment;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application that takes the extension and configures nothing: its tests pass. */
class OrdinaryApplicationTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withEmptyApplication()
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", "0");

  @Inject Election election;

  @Test
  void itsNodeLeadsAtOnce() throws Exception {
    assertThat(election.awaitLeadership(Duration.ofSeconds(30))).isPresent();
    assertThat(get("/leader").statusCode()).isEqualTo(200);
  }
}

package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Jobs stay on the main port until a key moves them. */
class ManagementWarningTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withEmptyApplication()
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.management.enabled", "true")
          .overrideConfigKey("quarkus.management.host", "127.0.0.1")
          .overrideConfigKey("quarkus.management.test-port", "0")
          .overrideConfigKey("election.control", "read")
          .setLogRecordPredicate(
              line -> String.valueOf(line.getMessage()).contains("main HTTP port"))
          .assertLogRecords(lines -> assertThat(lines).hasSize(1));

  @Test
  void jobsAreServedWithAWarning() {
    RestAssured.get("/election/overview").then().statusCode(200);
  }
}

package io.election.examples.job;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leadership;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The service in one process, whose node has nobody beside it and so leads at once. */
@QuarkusTest
class InvoiceJobTest {

  @Inject Election election;

  @Test
  void leaderIssuesInvoices() {
    // On a busy machine, loading the classes for the first request can use up a whole wait.
    get("/invoices").then().statusCode(200);

    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> !get("/invoices").jsonPath().getList("latest").isEmpty());

    // After a stall the node leads in a new term, which the next invoice has.
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(election.leadership().map(Leadership::term))
                    .contains(get("/invoices").jsonPath().getLong("latest[0].term")));
  }
}

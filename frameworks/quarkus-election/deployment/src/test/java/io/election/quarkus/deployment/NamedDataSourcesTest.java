package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.NotLeaderException;
import io.election.fixtures.LogLines;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The application has two data sources, and no default one. */
@Tag("long")
class NamedDataSourcesTest extends DataSourceContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      application("orders", "leases")
          .overrideConfigKey("election.jdbc.datasource", "leases")
          .overrideConfigKey("election.fence.datasource", "orders");

  @Inject
  @Named("orders")
  DataSource orders;

  @Inject
  @Named("leases")
  DataSource leases;

  @Override
  DataSource orders() {
    return orders;
  }

  @Test
  void callAfterACleaningLogsTheSettingForTests() {
    try (LogLines log = LogLines.open()) {
      update(leases, "DROP ALL OBJECTS");

      try {
        stock.locked(() -> {});
      } catch (NotLeaderException refused) {
        // The call may also last until the table is created again.
      }

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(log.told())
                      .anyMatch(
                          line -> line.matches("WARN.*was dropped.*%test.election.engine=raft.*")));
    }
  }
}

package io.election.quarkus.deployment;

import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leases have a data source of their own, as in the recipe for PgBouncer. */
@Tag("long")
class TwoDataSourcesTest extends DataSourceContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      application("", "leases")
          .overrideConfigKey("election.jdbc.datasource", "leases")
          .overrideConfigKey("election.fence.datasource", "<default>");

  @Inject DataSource orders;

  @Override
  DataSource orders() {
    return orders;
  }
}

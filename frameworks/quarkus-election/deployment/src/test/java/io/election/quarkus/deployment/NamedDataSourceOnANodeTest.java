package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The only data source has a name, which no key gives. The test has a node of its own. */
@Tag("long")
class NamedDataSourceOnANodeTest extends DataSourceContract {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      application("orders").overrideConfigKey("%test.election.engine", "raft");

  @Inject
  @Named("orders")
  DataSource orders;

  @Override
  DataSource orders() {
    return orders;
  }

  @Test
  void eachCallRunsAfterACleaning() {
    for (int call = 0; call < 8; call++) {
      update(orders, "DROP ALL OBJECTS; CREATE TABLE entry (id INT)");

      stock.locked(() -> update(orders, "INSERT INTO entry VALUES (1)"));

      assertThat(update(orders, "DELETE FROM entry")).isOne();
    }
  }
}

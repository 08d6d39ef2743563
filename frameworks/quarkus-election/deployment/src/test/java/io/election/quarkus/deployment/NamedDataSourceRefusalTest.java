package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class NamedDataSourceRefusalTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      DataSourceContract.application("orders")
          .overrideConfigKey("%test.election.engine", "jdbc")
          .assertException(
              failure ->
                  assertThat(failure)
                      .hasStackTraceContaining("name another one in election.jdbc.datasource"));

  @Test
  void leasesWithoutADefaultDataSourceFailTheStart() {
    throw new AssertionError("the application has started");
  }
}

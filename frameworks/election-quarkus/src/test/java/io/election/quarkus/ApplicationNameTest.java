package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.ElectionName;
import io.smallrye.config.SmallRyeConfigBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The name of the election between the replicas of an application. */
class ApplicationNameTest {

  @ParameterizedTest
  @CsvSource({
    "billing, billing",
    "shop-events, shop-events",
    "events, events/replicas",
    "shop/release, shop/release/replicas",
    "candidates, candidates/replicas"
  })
  void applicationMayHaveANameThatNoElectionMayHave(String application, String election) {
    String name =
        KeyValues.applicationName(
            new SmallRyeConfigBuilder()
                .withDefaultValue("quarkus.application.name", application)
                .build());

    assertThat(ElectionName.check(name)).isEqualTo(election);
  }
}

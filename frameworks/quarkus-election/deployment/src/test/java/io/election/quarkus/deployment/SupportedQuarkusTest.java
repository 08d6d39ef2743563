package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupportedQuarkusTest {

  @ParameterizedTest
  @ValueSource(strings = {"3.33.0", "3.33.1.redhat-00001", "3.39.0.CR1", "3.40.2.1", "3.100.0"})
  void admitsTheDeclaredRange(String version) {
    assertThatNoException().isThrownBy(() -> SupportedQuarkus.require(version));
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.1", "3.32.4", "4.0.0.CR1", "4.33.0", "999-SNAPSHOT"})
  void refusesAllOthers(String version) {
    assertThatIllegalStateException()
        .isThrownBy(() -> SupportedQuarkus.require(version))
        .withMessage(
            "Election needs Quarkus 3.33 or a later Quarkus 3, but this application has "
                + version);
  }
}

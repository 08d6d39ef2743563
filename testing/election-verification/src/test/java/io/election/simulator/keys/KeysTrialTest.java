package io.election.simulator.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.simulator.keys.KeysTrial.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Keys have one holder and rising tokens, lose no update, and leave nothing. */
class KeysTrialTest {

  @ParameterizedTest
  @EnumSource
  void rulesHold(Scenario scenario) {
    assertThat(KeysTrial.firstViolation(scenario, Integer.getInteger("keys.seeds", 5))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void rulesHoldInManySeeds(Scenario scenario) {
    assertThat(new KeysTrial.Seeds(scenario.name()).call()).isEmpty();
  }
}

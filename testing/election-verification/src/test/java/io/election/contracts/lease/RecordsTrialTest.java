package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.contracts.lease.RecordsTrial.Scenario;
import io.election.contracts.lease.Replicas.Version;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The current rules pass each scenario, and the earlier ones fail where they lack a rule. */
class RecordsTrialTest {
  private static final int SEEDS = Integer.getInteger("records.seeds", 40);

  @ParameterizedTest
  @EnumSource
  void currentRulesHold(Scenario scenario) {
    assertThat(RecordsTrial.firstViolation(scenario, Version.CURRENT, SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "EDIT, V0_2_0, two lead",
    "RESTORE, V0_2_0, two lead",
    "NEWCOMER_AFTER_RESTORE, V0_2_0, the token stays low",
    "COMMON_OUTAGE, V0_2_0, a name has moved",
    "LAGGING_READS, V0_2_0, the holder has lost its name",
    "PURGE, V0_1_0, the token does not rise"
  })
  void earlierRulesFail(Scenario scenario, Version version, String violation) {
    assertThat(RecordsTrial.firstViolation(scenario, version, SEEDS)).contains(violation);
  }
}

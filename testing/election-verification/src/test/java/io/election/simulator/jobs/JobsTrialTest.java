package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules with a record pass each scenario, and those of 0.2.0 fail. */
class JobsTrialTest {

  @ParameterizedTest
  @EnumSource
  void rulesWithARecordHold(JobsTrial.Scenario scenario) {
    assertThat(JobsTrial.firstViolation(scenario, false, Integer.getInteger("jobs.seeds", 10)))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void rulesWithARecordHoldInManySeeds(JobsTrial.Scenario scenario) {
    assertThat(new JobsTrial.Seeds(scenario.name()).call()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "DEPLOYMENTS, a deployment loses a firing",
    "MIXED, a firing is lost in silence",
    "OUTAGES, two runs overlap",
    "INTERVAL, two runs are less than an interval apart"
  })
  void rulesWithoutARecordFail(JobsTrial.Scenario scenario, String violation) {
    assertThat(JobsTrial.firstViolation(scenario, true, 30)).contains(violation);
  }
}

package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rules J1 to J3 hold for every seed. */
class ScheduleTrialTest {

  @Test
  void scheduledJobsKeepTheirRules() {
    ScheduleTrial.Seeds seeds = new ScheduleTrial.Seeds();

    assertThat(seeds.call()).isEmpty();

    assertThat(seeds.total().cronRuns()).isGreaterThan(5_000);
    assertThat(seeds.total().misses()).isGreaterThan(500);
    assertThat(seeds.total().catchUps()).isGreaterThan(500);
  }
}

package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.contracts.lease.RecordsTrial.Scenario;
import io.election.contracts.lease.Replicas.Version;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
  @EnumSource
  @Tag("long")
  void currentRulesHoldInManySeeds(Scenario scenario) {
    assertThat(new RecordsTrial.Seeds(scenario.name()).call()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "EDIT, V0_2_0, two lead",
    "RESTORE, V0_2_0, two lead",
    "NEWCOMER_AFTER_RESTORE, V0_2_0, the token stays low",
    "COMMON_OUTAGE, V0_2_0, a name has moved",
    "LAGGING_READS, V0_2_0, the holder has lost its name",
    "MANY_NAMES, V0_2_0, the writes grow with the names",
    "PURGE, V0_1_0, the token does not rise"
  })
  void earlierRulesFail(Scenario scenario, Version version, String violation) {
    assertThat(RecordsTrial.firstViolation(scenario, version, 200)).contains(violation);
  }

  @Test
  void eightWorkersWith1024PartitionsWriteFewerThan30RowsASecond() {
    Replicas replicas = new Replicas(0, 0, new SplittableRandom(1));
    for (int worker = 0; worker < 8; worker++) {
      String prefix = worker + "/";
      replicas.start(Version.CURRENT, IntStream.range(0, 128).mapToObj(n -> prefix + n).toList());
    }
    replicas.pass(1);
    long before = replicas.table.rowVersions;

    replicas.world.pass(Duration.ofMinutes(2).toNanos());

    assertThat((replicas.table.rowVersions - before) / 120).isBetween(8L, 29L);
    assertThat(replicas.running.get(7).grant("7/127").token()).isEqualTo(1);
  }
}

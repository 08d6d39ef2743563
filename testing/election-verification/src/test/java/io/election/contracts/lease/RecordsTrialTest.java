package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.contracts.lease.RecordsTrial.Scenario;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules for records pass each scenario. Mutants show that each can fail. */
class RecordsTrialTest {
  private static final int SEEDS = Integer.getInteger("records.seeds", 40);

  @ParameterizedTest
  @EnumSource
  void currentRulesHold(Scenario scenario) {
    assertThat(RecordsTrial.firstViolation(scenario, SEEDS)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void currentRulesHoldInManySeeds(Scenario scenario) {
    assertThat(new RecordsTrial.Seeds(scenario.name()).call()).isEmpty();
  }

  @Test
  void eightWorkersWith1024PartitionsWriteFewerThan30RowsASecond() {
    Replicas replicas = new Replicas(0, 0, new SplittableRandom(1));
    for (int worker = 0; worker < 8; worker++) {
      String prefix = worker + "/";
      replicas.start(IntStream.range(0, 128).mapToObj(n -> prefix + n).toList());
    }
    replicas.pass(1);
    long before = replicas.table.rowVersions;

    replicas.world.pass(Duration.ofMinutes(2).toNanos());

    assertThat((replicas.table.rowVersions - before) / 120).isBetween(8L, 29L);
    assertThat(replicas.running.get(7).grant("7/127").token()).isEqualTo(1);
  }
}

package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ColdStartTest {
  @Test
  void theFirstLeaderStaysAndNoFailOverWaits() {
    for (int seed = 1; seed <= Integer.getInteger("cold.seeds", 40); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      assertThatCode(() -> new ColdStartTrial().run(random, Onlookers.judging()))
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
  }
}

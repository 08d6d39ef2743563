package io.election.simulator;

import io.election.contracts.lease.LeaseTrial;
import io.election.contracts.lease.RecordsInMemory;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.LongUnaryOperator;

/** Tries the contract of other servers' leases in the world of a mutant. */
public final class LeaseHarness implements Callable<String> {

  /** More than a build tries without a mutant. */
  private static final int MOST_SEEDS = 2_000;

  @Override
  public String call() {
    for (int seed = 1; seed <= MOST_SEEDS; seed++) {
      try {
        new LeaseTrial(
                new RecordsInMemory(), Duration.ofSeconds(1), LongUnaryOperator.identity(), seed)
            .run(20);
      } catch (LeaseTrial.Violation violation) {
        return "seed %d: %s".formatted(seed, violation.getMessage());
      }
    }
    return SimulationHarness.ALL_HELD;
  }
}

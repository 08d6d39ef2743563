package io.election.simulator;

import io.election.api.lease.LeaseException;
import io.election.contracts.lease.RecordsInMemory;
import io.election.contracts.lease.TokenFloorContract;
import java.util.concurrent.Callable;

/** Tries the contract of the floor for tokens in the world of a mutant. */
public final class TokenFloorHarness implements Callable<String> {

  @Override
  public String call() throws LeaseException {
    try {
      TokenFloorContract.checkFloors(new RecordsInMemory());
      return SimulationHarness.ALL_HELD;
    } catch (AssertionError violation) {
      return String.valueOf(violation.getMessage()).replaceAll("\\s+", " ");
    }
  }
}

package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.test.FakeElection;
import io.election.test.FakeElections;
import org.junit.jupiter.api.Test;

/**
 * Adds rule J1, for a framework whose scheduler fires a job at the start and then at an interval.
 * Jakarta EE has no annotation for that, and no way to fire a timer from outside.
 */
public abstract class IntervalJobContract extends FrameworkContract {

  @Test
  public void skippedFirstFiringRunsOnceWhenTheReplicaLeads() {
    ContractWork work = bean(ContractWork.class);
    FakeElection daily = bean(FakeElections.class).election(ContractWork.DAILY);
    awaitFirings();
    assertThat(work.dailyRuns()).isZero();

    daily.grant();
    await(() -> work.dailyRuns() > 0);
    daily.revoke();
    daily.grant();

    awaitFirings();
    assertThat(work.dailyRuns()).isOne();
  }
}

package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.schedule.JobActions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thousands of jobs cost what their runs cost. */
class ManyJobsTest extends JobStage {

  private static JobPlan[] tenants(int count, long due) {
    return IntStream.range(0, count)
        .mapToObj(number -> JobPlan.cron("tenant-" + number, HOUR, due).retrying())
        .toArray(JobPlan[]::new);
  }

  private List<JobRun> runs() {
    return world.ledgers.values().stream().flatMap(ledger -> ledger.runs.stream()).toList();
  }

  @ParameterizedTest
  @CsvSource({"1000, 5000", "3000, 15000"})
  void operatorsActionArrivesInFiveSecondsForEachThousandJobs(int count, long delay) {
    replica(tenants(count, 0));
    pass(21_000);
    for (int number = 0; number < count; number += 100) {
      store.edit("shop/tenant-" + number, record -> JobActions.run(record, record, null));
    }
    int rows = store.rowsRead;
    pass(delay);
    assertThat(runs()).hasSize(count / 100);
    assertThat(store.rowsRead - rows).isBetween(count, count + count / 50);
  }

  @Test
  void followerDoesNotMissALeaderThatIsStillCreatingRecords() {
    store.concurrency = 2;
    store.leastLatency = 100;
    store.mostLatency = 101;
    replica(tenants(200, HOUR / 2));
    pass(1_000);
    replica(tenants(201, HOUR / 2));
    pass(2 * MINUTE);
    assertThat(world.log).singleElement().asString().contains("tenant-200 does not run until");
  }

  @Test
  void resultsAndClaimsOvertakeTheWritesOfIdleJobs() {
    store.concurrency = 3;
    JobReplica only = replica(HOURLY);
    nextRun(1_000);
    only.declare(tenants(2_000, 0));
    pass(1_100);
    assertThat(store.record(ID).run()).isNull();
  }

  @Test
  void burstDoesNotHoldUpTheAbandonmentOfADeadRun() {
    store.concurrency = 2;
    JobReplica first = replica(HOURLY);
    nextRun(HOUR);
    replica(HOURLY).declare(tenants(500, 45_000)).freeThreads = 50;
    world.onRun = run -> run.length = 1;
    store.leastLatency = 10;
    store.mostLatency = 11;
    pass(20_000);
    first.kill();
    await(() -> store.record(ID).run() == null);
    assertThat(runs()).hasSizeBetween(50, 400);
  }
}

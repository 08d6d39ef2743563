package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.schedule.JobSchedule;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Jobs that are due together share one thread (rule J12). */
class BacklogTest extends JobStage {

  private JobReplica tenants(Function<String, JobPlan> plan) {
    return tenants(60, plan);
  }

  private JobReplica tenants(int count, Function<String, JobPlan> plan) {
    world.onRun = run -> run.length = 1_000;
    JobReplica replica =
        replica(
            IntStream.range(0, count)
                .mapToObj(number -> plan.apply("tenant-" + number))
                .toArray(JobPlan[]::new));
    replica.freeThreads = 1;
    return replica;
  }

  private static JobPlan hourly(String name) {
    return JobPlan.cron(name, HOUR, 10_000);
  }

  private List<String> overdue() {
    return world.log.stream().filter(line -> line.contains("is overdue")).toList();
  }

  @Test
  void queueThatMovesIsOneLineOnEachReplica() {
    tenants(BacklogTest::hourly);
    tenants(BacklogTest::hourly);
    pass(2 * MINUTE);
    assertThat(world.ledger("tenant-59").runs).hasSize(1);
    assertThat(world.log).hasSize(2).allMatch(line -> line.contains("wait in turn for a thread"));
  }

  @Test
  void longQueueIsSeldomReadAndStillSeenToMoveAndToStop() {
    for (int replica = 0; replica < 2; replica++) {
      tenants(2_000, BacklogTest::hourly).timers.forEach(timer -> timer.showsQueue = true);
    }
    pass(30_000);
    int before = store.rowsRead;
    pass(20_000);
    assertThat(store.rowsRead - before)
        .as("rows that two replicas read in 20 s")
        .isLessThan(13_000);
    assertThat(overdue()).isEmpty();

    nextRun(10 * MINUTE);
    pass(22_000);
    assertThat(overdue()).isNotEmpty();
  }

  @Test
  void intervalJobsQueueAlike() {
    tenants(name -> JobPlan.rate(name, HOUR));
    pass(2 * MINUTE);
    assertThat(world.log).singleElement().asString().contains("wait in turn for a thread");
  }

  @Test
  void queueThatStopsIsOverdueAndOneLineCountsAllButTenJobs() {
    tenants(BacklogTest::hourly);
    pass(40_000);
    nextRun(10 * MINUTE);
    pass(10_000);
    assertThat(overdue()).isEmpty();
    pass(10_000);
    assertThat(overdue()).hasSize(10);

    pass(MINUTE);
    assertThat(world.log).hasSize(12).last().asString().containsPattern("could not run: [12]\\d;");

    pass(12 * MINUTE);
    assertThat(world.log).filteredOn(line -> line.contains("is on schedule again")).hasSize(10);
    assertThat(world.log).last().asString().containsPattern("run: 0; .* again: [12]\\d\\.");
  }

  @Test
  void firingThatLaterOnesOvertakeIsOverdue() {
    JobPlan often = JobPlan.cron("often", 2_000);
    replica(HOURLY, often);
    pass(5_000);
    deploy(often);
    pass(1_000);
    replica(HOURLY, often);
    pass(MINUTE);
    assertThat(overdue()).singleElement().asString().contains("shop/job");
  }

  @Test
  void firingIsOverdueWhenItsNextOneIsDue() {
    tenants(name -> JobPlan.cron(name, 40_000));
    pass(79_000);
    assertThat(overdue()).isEmpty();
    pass(5_000);
    assertThat(overdue()).isNotEmpty();
  }

  @Test
  void readThatTimesOutLeavesTheQueueOneLine() {
    tenants(BacklogTest::hourly);
    tenants(BacklogTest::hourly);
    pass(30_000);
    store.timingOut.add("shop/tenant-59");
    pass(6_000);
    store.timingOut.clear();
    pass(2 * MINUTE);
    assertLogged("the job store fails, and firings wait for it");
    assertThat(overdue()).isEmpty();
  }

  @Test
  void queueThatAnOutageStopsIsOverdue() {
    tenants(BacklogTest::hourly);
    pass(30_000);
    store.awayUntil = world.now + MINUTE;
    pass(20_000);
    assertThat(overdue()).isNotEmpty().allMatch(line -> line.contains("the job store fails"));
  }

  @Test
  void outageIsNoLackOfThreads() {
    tenants(BacklogTest::hourly);
    pass(20_000);
    store.awayUntil = world.now + MINUTE;
    pass(50_000);
    assertLogged("the job store fails");
    assertThat(world.log).noneMatch(line -> line.contains("wait in turn for a thread"));
  }

  @Test
  void longRunWithAFixedDelayIsSaidToGoOn() {
    JobPlan plan =
        JobPlan.of(
            "job", new JobSchedule.Interval(Duration.ofSeconds(5), true, Duration.ZERO), 5_000);
    replica(plan);
    replica(plan);
    nextRun(46_000);
    pass(45_000);
    assertThat(world.log).hasSize(2).allMatch(line -> line.contains("is still running"));
  }
}

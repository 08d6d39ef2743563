package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The driver wakes a job by its next time or by a change. The full read hides no lost wake-up. */
class WakeUpTest extends JobStage {

  WakeUpTest() {
    world.fullRead = 0;
  }

  /** Only the driver can make its jobs run. */
  private JobReplica withoutTimers(JobReplica replica, JobPlan plan) {
    replica.declare(plan).timers.forEach(timer -> timer.isStuck = true);
    return replica;
  }

  private List<Long> beginnings() {
    return job.runs.stream().map(run -> run.began / 1_000).toList();
  }

  /** The other scenarios have operators, whose changes only the full read finds. */
  @ParameterizedTest
  @EnumSource(
      names = {"DEPLOYMENTS", "FAULTS", "OUTAGES", "MIXED", "INTERVAL", "STARVED", "SIBLINGS"})
  void trialHolds(JobScenario scenario) {
    for (JobsTrial.Demand demand : JobsTrial.Demand.values()) {
      for (long seed = 1; seed <= Integer.getInteger("jobs.seeds", 2); seed++) {
        JobsTrial trial = new JobsTrial(scenario, demand, true, seed);
        trial.world.fullRead = 0;
        trial.run();
      }
    }
  }

  @Test
  void jobAsksForNothingUntilItIsDue() {
    withoutTimers(replica(), HOURLY);
    withoutTimers(replica(), HOURLY);
    pass(MINUTE);
    int requests = store.requests;
    pass(HOUR - MINUTE);
    assertThat(store.requests).isEqualTo(requests);
    pass(MINUTE);
    assertThat(beginnings()).containsExactly(11L, 3_611L);
  }

  @Test
  void retryComesLongBeforeTheNextFiring() {
    replica(HOURLY.retryingFailures(1, 10 * MINUTE));
    nextRun(100, run -> run.fails = true);
    pass(11 * MINUTE);
    assertThat(beginnings()).containsExactly(10L, 610L);
  }

  @Test
  void intervalPassesAlthoughItsRecordIsAhead() {
    replica(JobPlan.rate("job", 10 * MINUTE)).jump(HOUR);
    pass(10_000);
    withoutTimers(deploy(), JobPlan.rate("job", 10 * MINUTE));
    pass(11 * MINUTE);
    assertThat(beginnings()).containsExactly(0L, 610L);
  }

  @Test
  void clockThatJumpsAheadBringsTheFiring() {
    JobReplica only = withoutTimers(replica(), HOURLY);
    pass(MINUTE);
    only.jump(HOUR - 50_000);
    pass(2_000);
    assertThat(dueTimes()).containsExactly(10_000L, HOUR + 10_000);
  }

  @Test
  void clockThatIsTurnedBackEndsAWrongPlan() {
    JobReplica only = replica();
    only.jump(24 * HOUR + MINUTE);
    withoutTimers(only, HOURLY);
    pass(5_000);
    only.jump(-24 * HOUR - MINUTE);
    pass(10_000);
    assertThat(dueTimes()).containsExactly(10_000L);
  }

  @Test
  void followerReportsAJobThatRestedUntilItWasDue() {
    replica(HOURLY).freeThreads = 0;
    pass(1_000);
    JobReplica follower = replica(HOURLY);
    pass(25_000);
    assertThat(follower.timers.get(0).job.problem()).isPresent();
  }

  @Test
  void callHasTheRecordsOfItsNameReadWithoutAnEvent() {
    JobReplica only = replica().onDemand().declare(HOURLY);
    pass(MINUTE);
    only.election.holdsUpEvents = true;
    SimulatedCall call = world.calls.call(only, 1);
    await(() -> call.call != null);
    assertThat(call.answeredAt - call.askedAt).isLessThan(250);
  }

  /** With so many jobs, nothing looks at one for longer than a ttl. */
  @Test
  void restOnDemandIsNoFreeze() {
    JobReplica only = replica().onDemand();
    only.declare(JobPlan.cron("job", HOUR, 34_900).with(Duration.ZERO, 0, false));
    only.declare(
        IntStream.range(0, 1_400)
            .mapToObj(number -> JobPlan.cron("idle-" + number, HOUR))
            .toArray(JobPlan[]::new));
    store.leastLatency = 0;
    store.mostLatency = 2;
    pass(34_800);
    only.freeze(200);
    pass(2_000);
    assertThat(dueTimes()).containsExactly(34_900L);
    assertThat(world.log).isEmpty();
  }
}

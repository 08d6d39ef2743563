package io.election.simulator.jobs;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.tasks.schedule.JobActions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Injects the faults of a scenario, and plays the operator. */
final class JobDisturbances {

  private final JobWorld world;
  private final JobScenario scenario;
  private final List<JobFault> faults;
  private final SplittableRandom random;
  private long calmUntil = 10_000;

  JobDisturbances(JobWorld world, JobScenario scenario) {
    this.world = world;
    this.scenario = scenario;
    this.faults = scenario.faults();
    this.random = world.random;
  }

  void until(long end) {
    world.after(
        (long) (random.nextExponential() * 7_500),
        () -> {
          if (world.now < end) {
            if (world.now >= calmUntil) {
              inject(
                  any(faults),
                  world.replicas.contains(world.shop.holder) && random.nextInt(3) > 0
                      ? world.shop.holder
                      : any(world.replicas),
                  random.nextLong(500, 30_000));
            }
            until(end);
          }
        });
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void inject(JobFault fault, JobReplica victim, long length) {
    world.trace(() -> fault + " of " + victim + " for " + length);
    switch (fault) {
      case DEPLOYMENT -> {
        victim.stop();
        calmUntil =
            world.now
                + (scenario == JobScenario.DEPLOYMENTS || scenario == JobScenario.RENAMES
                    ? 3_000
                    : 0);
      }
      case TRANSFER -> victim.process.later(0, victim.election::handOver);
      case CRASH -> victim.kill();
      case FREEZE -> victim.freeze(length);
      case CUT -> victim.cutOff(length, true);
      case OUTAGE -> {
        world.replicas.forEach(
            replica ->
                replica.cutOff(
                    3_000 + length + random.nextLong(10_000), scenario != JobScenario.OUTAGES));
        calmUntil = world.now + length + 15_000;
      }
      case FLICKER -> {
        world.store.awayUntil = world.now + 2_000;
        world.replicas.forEach(replica -> replica.isolate(2_000));
      }
      case CLOCK_JUMP -> {
        long jump = random.nextLong(-30_000, 30_000);
        victim.jump(jump);
        world.after(length, () -> victim.jump(-jump));
      }
      case BUSY_THREAD -> {
        victim.occupyThread(60_000);
        calmUntil = world.now + (scenario == JobScenario.STARVED ? 60_000 : 0);
      }
      case PAUSE -> {
        edit(record -> true, JobActions::pause);
        world.after(length, this::resume);
      }
      case RUN_NOW ->
          edit(record -> !record.paused(), record -> JobActions.run(record, record, null));
      case ABANDON -> abandon(record -> true);
      case RESTORE -> {
        Map<String, JobStore.Found> backup =
            random.nextInt(4) == 0 ? Map.of() : world.store.backup();
        world.after(length, () -> world.store.restore(backup));
      }
      case REFUSAL -> {
        victim.refusedUntil = world.now + length;
        victim.isolate(length);
      }
    }
  }

  void resume() {
    edit(
        JobRecord::paused,
        record -> JobActions.resume(record, null, Instant.ofEpochMilli(world.now)));
  }

  void abandon(Predicate<JobRecord> hangs) {
    edit(
        record -> record.run() != null && hangs.test(record),
        record -> {
          JobReplica asked = any(world.replicas);
          asked.driver.reportAbandoned(record.id(), record.claim());
          asked.process.later(0, () -> asked.driver.abandoned(record.id(), record.run().id()));
          return JobActions.abandon(record, record.run().id(), Instant.ofEpochMilli(world.now));
        });
  }

  private void edit(Predicate<JobRecord> applies, UnaryOperator<JobRecord> action) {
    world
        .store
        .backup()
        .forEach(
            (id, found) -> {
              if (applies.test(found.record())
                  && !found.record().schedule().startsWith("replaced")) {
                world.store.edit(id, action);
              }
            });
  }
}

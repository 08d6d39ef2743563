package io.election.simulator.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.tasks.schedule.JobActions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A {@link JobWorld} without chance faults, in which a test tells one story. All invariants apply.
 */
abstract class JobStage {

  static final long MINUTE = 60_000;
  static final long HOUR = 60 * MINUTE;
  static final String ID = "shop/job";

  /** It is due after ten seconds, and then not for an hour. */
  static final JobPlan HOURLY = JobPlan.cron("job", HOUR, 10_000);

  final JobWorld world = new JobWorld(1);
  final SimulatedStore store = world.store;
  final JobLedger job = world.ledger("job");

  JobReplica replica(JobPlan... plans) {
    return new JobReplica(world, true, 0, 1_000_000).declare(plans);
  }

  JobReplica replicaWithoutRecords(JobPlan plan) {
    return new JobReplica(world, false, 0, 1_000_000).declare(plan);
  }

  /** Stops all replicas, and starts a new one. */
  JobReplica deploy(JobPlan... plans) {
    world.replicas.forEach(JobReplica::stop);
    return replica(plans);
  }

  void pass(long millis) {
    world.runUntil(world.now + millis);
  }

  void await(BooleanSupplier condition) {
    for (long end = world.now + 10 * MINUTE; !condition.getAsBoolean(); pass(1)) {
      world.require(world.now < end, "the story does not go on");
    }
  }

  /** Returns the next run when it has begun. Later runs are short. */
  JobRun nextRun(long length, Consumer<JobRun> behaviour) {
    List<JobRun> begun = new ArrayList<>();
    world.onRun =
        run -> {
          run.length = length;
          behaviour.accept(run);
          begun.add(run);
          world.onRun = later -> {};
        };
    await(() -> !begun.isEmpty());
    return begun.get(0);
  }

  JobRun nextRun(long length) {
    return nextRun(length, run -> {});
  }

  void abandon() {
    store.edit(ID, record -> JobActions.abandon(record, record.run().id(), Instant.EPOCH));
  }

  void runNow() {
    store.edit(ID, record -> JobActions.run(record, record, null));
  }

  List<Long> dueTimes() {
    return job.runs.stream().map(run -> run.due).toList();
  }

  List<Integer> attempts() {
    return job.runs.stream().map(run -> run.call.attempt()).toList();
  }

  void assertLogged(String text) {
    assertThat(world.log).anyMatch(line -> line.contains(text));
  }
}

package io.election.simulator.jobs;

import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.internal.JobSet;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One process with the product's {@link JobSet} and {@link JobDriver}, a scheduler, and its faults.
 */
final class JobReplica {

  final JobWorld world;

  /** The election of all its jobs. */
  final IdealElection enters;

  final SimulatedProcess process;
  final SimulatedElection election;
  final JobDriver driver;
  final JobSet jobs;
  final SimulatedListener listener;
  final List<SimulatedTimer> timers = new ArrayList<>();

  /** Without records it follows rules J1 to J3 and has no mark, as with the store {@code none}. */
  final boolean hasRecords;

  final long startedAt;

  int freeThreads = 1_000;

  /** It begins no firing any more. */
  boolean isStopping;

  /** It grants no lock any more. */
  boolean isClosing;

  /** For how long its server answers requests after a stop has begun. */
  long servesFor;

  long cutUntil;
  long refusedUntil;

  /** Since then it has seen neither a fault nor a change of leader. */
  long steadySince;

  /** The beginning and the end of its latest freeze or lone outage. */
  long isolatedFrom;

  long isolatedUntil = -JobWorld.TTL;

  private final String name;
  private final Queue<Consumer<Runnable>> tasks = new ArrayDeque<>();

  JobReplica(JobWorld world, boolean hasRecords, long skew, long nanosPerMilli) {
    this(world, world.shop, hasRecords, skew, nanosPerMilli);
  }

  JobReplica(
      JobWorld world, IdealElection enters, boolean hasRecords, long skew, long nanosPerMilli) {
    this.world = world;
    this.enters = enters;
    this.hasRecords = hasRecords;
    name = "replica-" + world.now + "-" + world.replicas.size();
    process = new SimulatedProcess(world, name);
    process.skew = skew;
    process.nanosPerMilli = nanosPerMilli;
    election = new SimulatedElection(world, this);
    JobRunner runner =
        new JobRunner(
            name,
            Duration.ofMillis(JobWorld.TTL),
            0.05,
            () -> Long.toHexString(world.random.nextLong()));
    driver = new JobDriver(world.store.connect(this), election, runner, process, world.fullRead);
    Duration most = Duration.ofMillis(JobWorld.MAX_SKEW);
    Optional<JobRecords> records =
        Optional.of(
            new JobRecords("shop", hasRecords ? Optional.of(driver) : Optional.empty(), false));
    jobs =
        new JobSet(
            process,
            new JobSettings(most, most, world.sharesFormerRecords),
            any -> records,
            () -> Optional.of(world.fences));
    listener = new SimulatedListener(world, process);
    jobs.sendEventsTo(listener.queue);
    driver.sendEventsTo(listener.queue);
    jobs.start();
    startedAt = world.now;
    steadySince = world.now;
    world.replicas.add(this);
  }

  /** Makes the name a lock. It must come before the jobs. */
  JobReplica onDemand() {
    election.campaign.isKept = false;
    return this;
  }

  boolean isOnDemand() {
    return !election.campaign.isKept;
  }

  JobReplica declare(JobPlan... plans) {
    for (JobPlan plan : plans) {
      timers.add(new SimulatedTimer(this, plan));
    }
    return this;
  }

  /** Runs a task on a thread of the scheduler. The task gets the action that frees the thread. */
  void execute(Consumer<Runnable> task) {
    tasks.add(task);
    process.later(0, this::dispatch);
  }

  private void dispatch() {
    if (freeThreads > 0 && !tasks.isEmpty() && !isStopping) {
      freeThreads--;
      tasks
          .remove()
          .accept(
              () -> {
                freeThreads++;
                process.later(0, this::dispatch);
              });
    }
  }

  void occupyThread(long length) {
    long end = world.now + length;
    execute(free -> process.later(end - world.now, free));
  }

  boolean isConnected() {
    return !process.isDead && world.now >= cutUntil && world.now >= process.frozenUntil;
  }

  void jump(long millis) {
    process.skew += millis;
    steadySince = Math.max(steadySince, world.now);
  }

  void freeze(long length) {
    process.frozenUntil = Math.max(process.frozenUntil, world.now + length);
    isolate(length);
  }

  void cutOff(long length, boolean isAlone) {
    cutUntil = Math.max(cutUntil, world.now + length);
    if (isAlone) {
      isolate(length);
    }
  }

  void isolate(long length) {
    if (world.now > isolatedUntil + JobWorld.TTL) {
      isolatedFrom = world.now;
    }
    isolatedUntil = Math.max(isolatedUntil, world.now + length);
    runs().forEach(JobRun::noteIsolation);
  }

  private List<JobRun> runs() {
    return world.ledgers.values().stream()
        .flatMap(ledger -> ledger.running.stream())
        .filter(run -> run.replica.equals(this))
        .toList();
  }

  void stop() {
    process.later(
        0,
        () -> {
          isStopping = true;
          driver.beginStop();
          if (servesFor > 0 && isOnDemand()) {
            process.later(servesFor, this::close);
          } else {
            close();
          }
        });
  }

  private void close() {
    isClosing = true;
    election.handOver();
    awaitExit(world.now + SimulatedElection.DRAIN_TIMEOUT);
  }

  private void awaitExit(long deadline) {
    if (!election.holds() && (driver.isIdle() || world.now >= deadline)) {
      awaitListener(listener.queue.beginDrain(Duration.ofMillis(deadline - world.now)), deadline);
    } else {
      process.later(100, () -> awaitExit(deadline));
    }
  }

  private void awaitListener(BooleanSupplier isOver, long deadline) {
    if (isOver.getAsBoolean()) {
      // The replica's clock may be fast.
      world.require(
          listener.unheard.isEmpty() || world.now + 1_000 >= deadline,
          "Heard: a stop leaves an event unheard");
      kill();
    } else {
      process.later(100, () -> awaitListener(isOver, deadline));
    }
  }

  void kill() {
    process.isDead = true;
    world.replicas.remove(this);
    listener.unheard.forEach(world.listeners::settle);
    runs().forEach(JobRun::kill);
    world.onExit.accept(this);
  }

  @Override
  public String toString() {
    return name;
  }
}

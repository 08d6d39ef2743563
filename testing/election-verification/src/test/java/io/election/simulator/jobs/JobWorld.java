package io.election.simulator.jobs;

import io.election.tasks.internal.JobDriver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Virtual milliseconds, ideal elections, a store, and the replicas. */
final class JobWorld {

  static final long TTL = 5_000;
  static final long MAX_SKEW = 3_000;
  private static final long ELECTION_TICK = 100;

  final SplittableRandom random;
  final SimulatedStore store = new SimulatedStore(this);
  final SimulatedFences fences = new SimulatedFences();
  final List<JobReplica> replicas = new ArrayList<>();
  final Map<String, JobLedger> ledgers = new LinkedHashMap<>();
  final List<String> log = new ArrayList<>();

  /** The default election, and a named one to which jobs can move. */
  final IdealElection shop = new IdealElection(this, "shop");

  final IdealElection billing = new IdealElection(this, "billing");

  final CallLedger calls = new CallLedger(this);
  final CallsOfJobs callsOfJobs = new CallsOfJobs(this);
  final ListenerLedger listeners = new ListenerLedger(this);
  int fullRead = JobDriver.FULL_READ;
  long now;

  /** How long a listener needs for each event. */
  long listenerTime;

  /** How often a scheduler calls each task for one firing. */
  int tenants = 1;

  /**
   * Each replica that starts from now on has this {@code election.schedule.share-former-records}.
   */
  boolean sharesFormerRecords = true;

  /** A database gives its locks short turns (rule O9). */
  boolean hasShortTurns;

  Consumer<JobReplica> onExit = replica -> {};
  Consumer<JobRun> onRun = run -> {};

  private record Planned(long at, long order, Runnable action) {}

  private final PriorityQueue<Planned> planned =
      new PriorityQueue<>(
          (one, other) ->
              one.at != other.at
                  ? Long.compare(one.at, other.at)
                  : Long.compare(one.order, other.order));
  private final boolean traces = Boolean.getBoolean("jobs.trace");
  private long order;

  JobWorld(long seed) {
    random = new SplittableRandom(seed);
    every(ELECTION_TICK, () -> List.of(shop, billing).forEach(IdealElection::elect));
  }

  void after(long delay, Runnable action) {
    planned.add(new Planned(now + Math.max(0, delay), order++, action));
  }

  void every(long period, Runnable action) {
    after(
        period,
        () -> {
          action.run();
          every(period, action);
        });
  }

  void runUntil(long end) {
    for (int steps = 0; planned.element().at <= end; steps++) {
      Planned next = planned.remove();
      steps = next.at > now ? 0 : steps;
      require(steps < 100_000, "Live: a replica spins");
      now = next.at;
      next.action.run();
    }
    now = end;
  }

  /** A job keeps its ledger when its id changes. */
  JobLedger ledger(String job) {
    return ledgers.computeIfAbsent(job, name -> new JobLedger(this));
  }

  void trace(Supplier<String> line) {
    if (traces) {
      System.out.println(now + " " + line.get());
    }
  }

  void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError("after " + now + " ms, " + otherwise);
    }
  }
}

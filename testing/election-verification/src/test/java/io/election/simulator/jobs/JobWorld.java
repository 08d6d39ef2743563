package io.election.simulator.jobs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Virtual milliseconds, an ideal election with marks and reservations, a store, and the replicas.
 */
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

  final CallLedger calls = new CallLedger(this);
  long now;
  long token;
  JobReplica holder;
  long unmarkedUntil = -1;
  long reservedUntil;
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
  long renewedAt;

  JobWorld(long seed) {
    random = new SplittableRandom(seed);
    every(ELECTION_TICK, this::elect);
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

  private void elect() {
    if (holder != null && !holder.hasRecords) {
      unmarkedUntil = now;
    }
    List<JobReplica> asking =
        replicas.stream().filter(each -> each.election.campaign.stands()).toList();
    if (holder == null && !asking.isEmpty()) {
      JobReplica candidate = asking.get(random.nextInt(asking.size()));
      if (candidate.isConnected()
          && !candidate.isClosing
          && (candidate.hasRecords || now >= reservedUntil)) {
        token++;
        reservedUntil = 0;
        renewedAt = now;
        grant(candidate);
      }
    } else if (holder != null && holder.isConnected()) {
      renewedAt = now;
    } else if (holder != null && now - renewedAt >= TTL) {
      grant(null);
    }
  }

  void grant(JobReplica next) {
    if (holder != null && !holder.hasRecords) {
      unmarkedUntil = now;
    }
    holder = next;
    trace(() -> next + " leads with " + token);
    replicas.forEach(replica -> replica.election.changed());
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

package io.election.simulator.jobs;

import io.election.api.lease.JobRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The user's invariant: each firing runs once, is merged into a later run, or is reported; and no
 * two runs overlap, unless one was frozen or cut off beyond its ttl.
 */
final class JobLedger {

  /** A renewal may be this old when an isolation begins, and come this late after it. */
  private static final long RENEWAL_GAP = 4_000;

  long lastBegan = -1;
  int writes;

  private final JobsTrial world;
  private final List<Running> running = new ArrayList<>();
  private final Set<Running> excused = new HashSet<>();
  private final Map<Long, Integer> attempts = new HashMap<>();
  private final Set<Long> accounted = new HashSet<>();

  /** The firings up to this time fell into a run of the job. */
  private long coveredUntil = Long.MIN_VALUE;

  private long latestDue = Long.MIN_VALUE;
  private Long killedDue;

  private record Running(
      JobReplica replica, long due, long began, long ends, BooleanSupplier mayWork, Runnable end) {}

  JobLedger(JobsTrial world) {
    this.world = world;
  }

  void begin(JobReplica replica, long due, int attempt, BooleanSupplier mayWork, Runnable end) {
    for (Running other : running) {
      if (other.replica().equals(replica)) {
        require(world.spec.mayOverlap(), "two runs overlap in one replica");
      } else {
        require(!other.mayWork().getAsBoolean(), "two runs have a lease");
        require(excused.contains(other), "two runs overlap");
      }
    }
    Integer before = attempts.put(due, attempt);
    if (world.isCron()) {
      require(before == null || before < attempt, "a firing is repeated");
      require(attempt <= world.spec.retries() + 1, "a firing has too many attempts");
      require(
          replica instanceof ReleasedJobReplica || attempt > 1 || due > coveredUntil,
          "a firing that fell into a run is caught up");
      require(killedDue == null || killedDue == due, "a killed run is not repeated");
    }
    checkTiming(due);
    killedDue = null;
    latestDue = due;
    lastBegan = world.now;
    accounted.add(due);
    running.add(
        new Running(
            replica,
            due,
            world.now,
            world.now + world.random.nextLong(world.longestRun),
            mayWork,
            end));
    excuseRunsOf(replica);
  }

  private void checkTiming(long due) {
    if (world.scenario == JobsTrial.Scenario.DEPLOYMENTS) {
      require(world.now - due <= 1_000, "a firing is more than a second late");
      require(lastBegan < 0 || due == latestDue + world.period, "a deployment loses a firing");
      require(writes <= 2 * attempts.size(), "a short run costs more than two writes");
    } else if (world.scenario == JobsTrial.Scenario.INTERVAL && lastBegan >= 0) {
      require(
          world.now - lastBegan >= world.period - 1_200,
          "two runs are less than an interval apart");
    } else if (world.scenario == JobsTrial.Scenario.FREQUENT) {
      require(writes <= 20 + world.now / 500, "the writes grow with the firings");
    }
  }

  /**
   * The ttl of a run is the time that it has lasted, at least the client's and at most a minute.
   */
  void excuseRunsOf(JobReplica replica) {
    for (Running run : runsOf(replica)) {
      long ttl =
          Math.max(
              JobsTrial.TTL,
              Math.min(60_000, (replica.isolatedFrom - run.began()) * 9 / 10 - RENEWAL_GAP));
      if (replica.isolatedUntil + RENEWAL_GAP >= Math.max(world.now, replica.isolatedFrom + ttl)) {
        excused.add(run);
      }
    }
  }

  private List<Running> runsOf(JobReplica replica) {
    return running.isEmpty()
        ? List.of()
        : running.stream().filter(run -> run.replica().equals(replica)).toList();
  }

  void endRunsOf(JobReplica replica) {
    for (Running run : runsOf(replica)) {
      if (world.now >= run.ends()) {
        running.remove(run);
        run.end().run();
        long until = run.due() + replica.nanosAt(world.now - run.began()) / 1_000_000;
        if (!world.spec.mayOverlap()) {
          account(run.due(), until);
        }
        if (world.scenario == JobsTrial.Scenario.OUTAGES) {
          coveredUntil = until;
        }
      }
    }
  }

  void killRunsOf(JobReplica replica) {
    List<Running> killed = runsOf(replica);
    running.removeAll(killed);
    for (Running run : killed) {
      if (replica instanceof RecordingJobReplica
          && !world.spec.mayOverlap()
          && run.mayWork().getAsBoolean()) {
        // It counts again only when a leader reports it.
        accounted.remove(run.due());
        killedDue =
            attempts.get(run.due()) <= world.spec.retries() ? Long.valueOf(run.due()) : null;
      }
    }
  }

  /** A repetition that was claimed by a replica that then failed has used up its attempt. */
  void reportAbandoned(JobRecord.Claim claim) {
    if (claim.attempt() > world.spec.retries()) {
      killedDue = null;
    }
    Instant previous = Objects.requireNonNullElse(claim.previousDue(), Instant.EPOCH);
    reportMiss(previous.toEpochMilli() + 1, claim.due().toEpochMilli());
  }

  void reportMiss(long first, long last) {
    require(world.scenario != JobsTrial.Scenario.DEPLOYMENTS, "a deployment loses a firing");
    account(first, last);
  }

  void account(long first, long last) {
    for (long due = world.firingAfter(first - 1); due <= last; due += world.period) {
      accounted.add(due);
    }
  }

  void requireAccounted(long first, long last) {
    for (long due = world.firingAfter(first); world.isCron() && due <= last; due += world.period) {
      require(accounted.contains(due), "a firing is lost in silence");
    }
  }

  void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError("after " + world.now + " ms, " + otherwise);
    }
  }
}

package io.election.simulator.jobs;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.RunLease;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks the invariants of one job by its calls, commits, reports and record. Each message begins
 * with the invariant, and {@link Exemption} lists their limits.
 */
final class JobLedger {

  final List<JobRun> runs = new ArrayList<>();
  final List<JobRun> running = new ArrayList<>();
  final List<JobEvent> reports = new ArrayList<>();
  int writes;

  /** The replica that has written the first record. */
  JobReplica creator;

  /** Whether all replicas allow the same retries, and nothing erases the record. */
  boolean expectsRetries;

  private final JobWorld world;
  private final Map<Long, JobRun> byDue = new HashMap<>();
  private final Set<Long> ran = new HashSet<>();

  /** The firings whose record has shown that they are over for good. */
  private final Set<Long> finished = new HashSet<>();

  /** The firings that were merged, skipped or reported, as first and last due time. */
  private final List<long[]> explained = new ArrayList<>();

  private final Set<Claim> freed = new HashSet<>();
  private final Set<RunLease> freedLeases = new HashSet<>();
  private final Set<Long> successes = new HashSet<>();

  /** The tokens of the default election whose runs a leader of the named one has abandoned. */
  private final Set<Long> fencedOutTokens = new HashSet<>();

  private long pausedAt = Long.MAX_VALUE;
  private long restoredAt = Long.MIN_VALUE / 2;
  private Long unplannedFrom = 0L;
  private Long owedRetry;

  JobLedger(JobWorld world) {
    this.world = world;
  }

  long lastBegan() {
    return runs.isEmpty() ? -1 : runs.get(runs.size() - 1).began;
  }

  void begin(JobRun run) {
    if (freed.contains(run.claim) || freedLeases.contains(run.lease)) {
      run.exemptions.add(Exemption.FREED);
      freedLeases.add(run.lease);
    }
    if (run.askedAt <= restoredAt + (run.plan.spec().schedule().isFrequent() ? JobWorld.TTL : 0)) {
      run.exemptions.add(Exemption.RESTORED);
    }
    world
        .ledgers
        .values()
        .forEach(ledger -> ledger.running.forEach(other -> checkAlone(run, other)));
    checkOnce(run);
    world.require(
        running.stream()
                .filter(other -> other.replica.equals(run.replica) && other.isReportedAtLimit)
                .count()
            < 3,
        "Limited: runs pile up beyond their limit");
    long grace = run.plan.spec().schedule().isFrequent() ? JobWorld.TTL : 0;
    world.require(run.askedAt - grace <= pausedAt, "Paused: a run begins during a pause");
    if (fencedOutTokens.contains(run.call.token()) && run.replica.enters.equals(world.shop)) {
      run.exemptions.add(Exemption.MOVED);
    }
    world.require(
        run.call.token() != run.replica.election.drainedToken,
        "Alone: a run begins after its leader has handed over");
    if (run.lease != null && !run.plan.isRunOnce()) {
      fencedWorkBegins(run);
    }
    world.calls.begins(run);
    world.callsOfJobs.begins(run);
    owedRetry = null;
    byDue.put(run.due, run);
    ran.add(run.due);
    runs.add(run);
    running.add(run);
  }

  void fencedWorkBegins(JobRun run) {
    // A run does not raise the fence of another election.
    running.stream()
        .filter(other -> other.replica.enters.equals(run.replica.enters))
        .filter(other -> other.began < run.began && !run.lease.equals(other.lease))
        .forEach(other -> other.isAbandoned = true);
  }

  private void checkAlone(JobRun run, JobRun other) {
    if (!other.plan.spec().method().equals(run.plan.spec().method())
        || !run.exemptions.isEmpty()
        || !Collections.disjoint(other.exemptions, Set.of(Exemption.FREED, Exemption.RESTORED))) {
      return;
    } else if (other.isBeyondLimit()) {
      world.require(
          other.due != run.due
              || (!other.replica.equals(run.replica)
                  && other.exemptions.contains(Exemption.ISOLATED)),
          "Limited: a retry runs beside the code of its firing");
    } else if (other.replica.equals(run.replica) && !run.plan.isRunOnce()) {
      world.require(run.plan.spec().mayOverlap(), "Alone: two runs overlap in one replica");
    } else {
      world.require(!other.hasLease(), "Alone: two runs have a lease");
      world.require(other.exemptions.contains(Exemption.ISOLATED), "Alone: two runs overlap");
    }
  }

  private void checkOnce(JobRun run) {
    int attempt = run.call.attempt();
    world.require(attempt <= run.plan.spec().retries() + 1, "Once: a firing has too many attempts");
    JobRun before = byDue.get(run.due);
    if (before != null && run.plan.spec().schedule().isShared()) {
      boolean isForgotten = before.exemptions.contains(Exemption.RESTORED);
      world.require(
          isForgotten || (before.call.attempt() < attempt && !finished.contains(run.due)),
          "Once: a firing is repeated");
    }
    world.require(
        owedRetry == null || owedRetry == run.due, "Accounted: an unfinished run is not repeated");
  }

  void end(JobRun run, Outcome truth) {
    running.remove(run);
    if (truth != Outcome.SUCCEEDED) {
      world.listeners.ended(this, run);
    }
    if (truth == Outcome.SUCCEEDED) {
      successes.add(run.replica.process.millis());
    } else if (truth == Outcome.ABANDONED) {
      unfinished(run);
    }
  }

  void killed(JobRun run) {
    running.remove(run);
    world.listeners.killed(this, run);
    unfinished(run);
  }

  /** Its firing counts again only when it is reported or repeated. */
  private void unfinished(JobRun run) {
    JobSpec spec = run.plan.spec();
    if (run.lease != null && !run.isAbandoned && !run.exemptions.contains(Exemption.RESTORED)) {
      ran.remove(run.due);
      if (expectsRetries
          && spec.schedule().isShared()
          && !spec.mayOverlap()
          && run.call.attempt() <= spec.retries()) {
        owedRetry = run.due;
      }
    }
  }

  void reported(JobReplica replica, JobPlan plan, JobEvent event) {
    reports.add(event);
    if (event instanceof JobEvent.CaughtUp merged) {
      explain(merged.first(), merged.due().minusMillis(1));
    } else if (event instanceof JobEvent.Missed missed) {
      world.require(
          !missed.cause().contains("too late")
              || replica.process.wall().minus(plan.spec().catchUp()).isAfter(missed.last()),
          "Accounted: a firing is dropped within its window");
      explain(missed.first(), missed.last());
      world.listeners.missed(this, missed.last());
    } else if (event instanceof JobEvent.MissedUnrecorded missed) {
      explain(missed.due(), missed.due());
      world.listeners.missed(this, missed.due());
    } else if (event instanceof JobEvent.Skipped skipped) {
      explain(skipped.first(), skipped.last());
    } else if (event instanceof JobEvent.LeftToUnmarked left) {
      explain(left.first(), left.last());
    } else if (event instanceof JobEvent.Stopped stopped) {
      explain(stopped.claim().due(), stopped.claim().due());
    } else if (event instanceof JobEvent.TimedOut limit) {
      explain(limit.claim().due(), limit.claim().due());
      for (JobRun run : runsOf(limit.claim())) {
        world.require(run.isBeyondLimit(), "Limited: a run is stopped before its limit");
        world.require(!run.isReportedAtLimit, "Limited: a run is reported twice");
        run.isReportedAtLimit = true;
      }
    } else if (event instanceof JobEvent.Abandoned run) {
      explainAbandoned(run.claim(), run.mayOverlap());
      if (replica.enters.equals(world.billing)) {
        runs.stream()
            .filter(each -> each.replica.enters.equals(world.shop))
            .filter(each -> run.claim().equals(each.claim))
            .forEach(each -> fencedOutTokens.add(each.call.token()));
      }
      // A retry that was claimed by a replica that then failed has used up its attempt.
      owedRetry = run.claim().attempt() > plan.spec().retries() ? null : owedRetry;
    } else if (event instanceof JobEvent.Lost lost && lost.isByOperator()) {
      world.require(
          running.stream()
              .filter(run -> lost.lease().equals(run.lease))
              .allMatch(
                  run ->
                      run.exemptions.contains(Exemption.FREED)
                          || run.exemptions.contains(Exemption.RESTORED)),
          "Alone: a run is abandoned while its lease is valid");
    }
  }

  private List<JobRun> runsOf(Claim claim) {
    return runs.stream().filter(run -> run.claim != null && run.claim.equals(claim)).toList();
  }

  private void explain(Instant first, Instant last) {
    explained.add(new long[] {first.toEpochMilli(), last.toEpochMilli()});
  }

  private void explainAbandoned(Claim claim, boolean withEarlierRuns) {
    explain(
        Objects.requireNonNullElse(claim.previousDue(), Instant.EPOCH).plusMillis(1), claim.due());
    if (withEarlierRuns) {
      runs.stream()
          .filter(run -> run.replica.toString().equals(claim.replica()))
          .forEach(run -> explained.add(new long[] {run.due, run.due}));
    }
  }

  /** The writer is null for an operator. */
  void stored(JobRecord before, JobRecord record, JobReplica writer) {
    creator = writes == 0 ? writer : creator;
    writes++;
    if (record.schedule().startsWith("replaced")) {
      return;
    }
    world.require(
        record.lastSuccess() == null
            || world.ledgers.values().stream()
                .anyMatch(ledger -> ledger.successes.contains(record.lastSuccess().toEpochMilli())),
        "Truthful: half a run counts as a success");
    if (before != null && before.run() != null && record.run() == null) {
      leaseEnded(before, record, writer);
    }
    if (writer != null
        && record.result() != null
        && !record.result().equals(before == null ? null : before.result())) {
      // Other work may begin once the record shows that a run has timed out.
      runsOf(record.claim()).stream()
          .filter(run -> run.plan.spec().hasTimedOut(record.result()))
          .forEach(run -> run.isAbandoned = true);
    }
    if (writer == null) {
      pausedAt = record.paused() ? Math.min(pausedAt, world.now) : Long.MAX_VALUE;
    }
    follow(before, record);
  }

  /** An operator has resumed the copy of the record. */
  void resumed() {
    pausedAt = Long.MAX_VALUE;
  }

  private void leaseEnded(JobRecord before, JobRecord record, JobReplica writer) {
    if (writer == null) {
      explainAbandoned(before.claim(), true);
      running.forEach(run -> run.exemptions.add(Exemption.FREED));
      // A claim may be on its way to its thread.
      freed.add(before.claim());
      runs.stream()
          .filter(run -> before.claim().equals(run.claim))
          .forEach(run -> freedLeases.add(run.lease));
      owedRetry = null;
    } else {
      running.stream()
          .filter(run -> !run.plan.isRunOnce() && !run.replica.equals(writer))
          .filter(
              run ->
                  run.replica.enters.equals(writer.enters)
                      || (run.replica.enters.equals(world.shop)
                          && before.claim().equals(run.claim)))
          .forEach(run -> run.isAbandoned = true);
      if (record.result() != null
          && before.claim().equals(record.claim())
          && !mayBeRepeated(record.claim(), record.result())) {
        finished.add(record.claim().due().toEpochMilli());
      }
    }
  }

  /** The options of the run that has failed decide, and not those of a later deployment. */
  private boolean mayBeRepeated(Claim claim, JobRecord.Result result) {
    return result.outcome() == Outcome.ABANDONED
        ? result.error().isEmpty()
        : result.outcome() == Outcome.FAILED
            && runs.stream()
                .filter(run -> run.due == claim.due().toEpochMilli())
                .filter(run -> run.call.attempt() == claim.attempt())
                .anyMatch(run -> run.plan.repeatsFailureOf(claim.attempt()));
  }

  /** Nothing is owed from a pause or a reset until the next plan. */
  private void follow(JobRecord before, JobRecord record) {
    if (record == null || record.paused() || record.nextDue() == null) {
      if (unplannedFrom == null && before != null && before.nextDue() != null) {
        // The pause may take back a claim whose run has not begun.
        Instant owed =
            before.run() == null
                ? before.nextDue()
                : Objects.requireNonNullElse(before.claim().previousDue(), Instant.EPOCH);
        unplannedFrom = owed.toEpochMilli();
      }
    } else if (unplannedFrom != null) {
      explained.add(new long[] {unplannedFrom, record.nextDue().toEpochMilli() - 1});
      unplannedFrom = null;
    }
  }

  void restored(JobRecord before, JobRecord record) {
    restoredAt = world.now;
    long kept =
        record == null || record.claim() == null
            ? Long.MIN_VALUE
            : record.claim().due().toEpochMilli();
    runs.stream()
        .filter(run -> run.due >= kept || running.contains(run))
        .forEach(
            run -> {
              run.exemptions.add(Exemption.RESTORED);
              world.listeners.forget(this, run);
            });
    if (before.run() != null) {
      explainAbandoned(before.claim(), true);
    }
    pausedAt = record != null && record.paused() ? world.now : Long.MAX_VALUE;
    follow(before, record);
  }

  void requireAccounted(long period, long first, long last) {
    for (long next = JobPlan.after(first, period); next <= last; next += period) {
      requireAccounted(next, explained);
    }
  }

  /** Here the time before the record explains nothing. */
  void requireAccounted(long due) {
    requireAccounted(due, explained.stream().filter(range -> range[0] > 0).toList());
  }

  private void requireAccounted(long due, List<long[]> reasons) {
    if (!ran.contains(due)
        && reasons.stream().noneMatch(range -> range[0] <= due && due <= range[1])) {
      world.require(false, "Accounted: a firing is lost in silence, that of " + due);
    }
  }
}

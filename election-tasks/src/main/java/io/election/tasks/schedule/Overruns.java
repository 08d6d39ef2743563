package io.election.tasks.schedule;

import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one job that have reached their time limit on this replica, and whose code goes on
 * (rules J29, J32). A part of {@link RecordedPolicy}.
 */
final class Overruns {

  /** Each may hold a thread for ever, so a replica with this many begins no further run. */
  private static final int MOST = 3;

  private final JobSpec spec;
  private final Map<JobRequest, JobEvent.Started> running = new HashMap<>(0);

  /** Nothing shows when the work of this run ends, since its result was cancelled. */
  private @Nullable Claim cancelled;

  /** An operator has abandoned this run, so its retry does not wait for it. */
  private @Nullable Claim freed;

  Overruns(JobSpec spec) {
    this.spec = spec;
  }

  void add(JobEvent.Started run) {
    running.put(run.request(), run);
  }

  /** Returns whether the code that has ended is that of such a run. */
  boolean end(JobRequest request) {
    return running.remove(request) != null;
  }

  void cancel(JobRequest request) {
    JobEvent.Started run = running.get(request);
    cancelled = run == null ? cancelled : run.claim();
  }

  void free(Claim claim) {
    freed = claim;
  }

  /** Returns whether a run for this due time may begin. */
  boolean admits(Instant due) {
    return running.size() < MOST && attemptOf(due) == null;
  }

  private JobEvent.@Nullable Started attemptOf(Instant due) {
    for (JobEvent.Started run : running.values()) {
      if (run.claim().due().equals(due) && !run.claim().equals(freed)) {
        return run;
      }
    }
    return null;
  }

  /** Returns whether a record owes a retry that waits for code of this replica. */
  boolean delaysRetry(JobRecord record) {
    return Retries.isUndecided(record.result()) && attemptOf(FiringPlan.lastDue(record)) != null;
  }

  /** Returns whether the lease in a record only keeps a retry from beginning, on any replica. */
  boolean onlyDelaysRetry(@Nullable JobRecord record) {
    return record != null
        && record.run() != null
        && !record.run().id().startsWith(StoredTexts.SHARED_RUN)
        && Retries.hasOnlyEarlierRuns(record)
        && Retries.isUndecided(record.result())
        && spec.hasTimedOut(record.result());
  }

  /** Returns a record whose firing has ended, without a retry that cannot wait any longer. */
  JobRecord decide(JobRecord record, JobTime now) {
    Claim claim = record.claim();
    Result result = record.result();
    if (claim == null || result == null || !Retries.isUndecided(result)) {
      return record;
    }
    JobEvent.Started run = attemptOf(claim.due());
    return claim.equals(cancelled) || (run != null && isReplaced(record, run, now))
        ? record.withResult(
            new Result(Outcome.ABANDONED, result.duration(), StoredTexts.NOT_REPEATED), now.wall())
        : record;
  }

  private boolean isReplaced(JobRecord record, JobEvent.Started run, JobTime now) {
    Instant next = record.nextDue();
    // Only the leader's timer knows the next firing of a local schedule.
    boolean isNextDue =
        spec.schedule().isLocal()
            ? now.hasPassed(spec.timeout().multipliedBy(2), run.atNanos())
            : next != null && !next.isAfter(now.wall());
    return !record.paused() && (isNextDue || record.runRequested());
  }

  /** Returns why such runs may keep the job from running; null if it has none. */
  @Nullable String obstacle() {
    if (running.size() >= MOST) {
      return MOST
          + " runs go on beyond their time limit, so this replica begins no other; restart it";
    }
    return running.isEmpty()
        ? null
        : "a run goes on beyond its time limit, and its retry or its thread waits for it";
  }
}

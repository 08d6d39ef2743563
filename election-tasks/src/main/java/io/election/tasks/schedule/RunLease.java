package io.election.tasks.schedule;

import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The hold of one replica on a job (rule J9). Runs that overlap or are frequent share one. */
public final class RunLease {

  private final String id;
  private final JobRunner runner;
  private final Claim first;
  private final Map<JobRequest, JobEvent.Started> runs = new HashMap<>();

  private Claim latest;
  private boolean hasLatestEnded;
  private @Nullable Result result;
  private JobTime ended;
  private boolean hasEndedInTime;
  private long busySinceNanos;
  private long renewedNanos;

  /** It never falls, since a write whose answer was lost must not shorten the lease. */
  private long ttlMillis;

  /**
   * Whether a run has stopped since the token was chosen. A successor may have raised the fence.
   */
  private boolean hasStoppedRun;

  /** The run that has reached its time limit. No other one begins under this lease. */
  private JobEvent.@Nullable Started timedOut;

  private volatile long token;
  private volatile long untilNanos;
  private volatile boolean isAbandoned;

  RunLease(JobRunner runner, Claim claim, boolean isShared, JobTime now) {
    this.runner = runner;
    this.id = (isShared ? StoredTexts.SHARED_RUN : "") + runner.runIds().get();
    this.latest = claim;
    this.first = claim;
    this.token = claim.token();
    this.ended = now;
    this.ttlMillis = runner.ttl().toMillis();
    this.untilNanos = now.nanos();
  }

  /** Returns whether the latest renewal covers this instant. Any thread may ask. */
  public boolean isValid(long nowNanos) {
    return nowNanos - untilNanos < 0;
  }

  /** Returns whether its runs may never work again. Any thread may ask. */
  public boolean isAbandoned() {
    return isAbandoned;
  }

  /** Returns the token for the job's fence. Runs that share a lease must not exclude each other. */
  public long token() {
    return token;
  }

  boolean isRunning() {
    return !runs.isEmpty();
  }

  /** Returns the latest firing under this lease. */
  Claim latest() {
    return latest;
  }

  boolean hasLatestEnded() {
    return hasLatestEnded;
  }

  /** Returns the result of the latest run that has ended. */
  @Nullable Result result() {
    return result;
  }

  JobTime ended() {
    return ended;
  }

  boolean hasEndedInTime() {
    return hasEndedInTime;
  }

  boolean awaitsRetry() {
    return hasLatestEnded && Retries.isUndecided(result);
  }

  boolean hasId(String stored) {
    return Retries.leaseId(stored).equals(id);
  }

  boolean isIn(@Nullable JobRecord record) {
    return record != null && record.run() != null && hasId(record.run().id());
  }

  /** Returns whether a record is from before this lease, as after a restore. */
  boolean isUnknownTo(JobRecord record) {
    return record.claim() == null || Retries.precedes(record.claim(), first);
  }

  boolean needsRenewal(JobTime now) {
    return !isValid(now.nanos()) || now.hasPassed(runner.renewalInterval(), renewedNanos);
  }

  /**
   * Returns the lease for the next write. Its ttl is the time that the run has lasted.
   *
   * @param isOfEarlierRuns whether the firing that the record claims has ended
   */
  JobRecord.Run toStore(boolean isOfEarlierRuns, JobTime now) {
    if ((isRunning() || timedOut != null) && !isAbandoned) {
      long lasted = now.since(busySinceNanos).toMillis();
      ttlMillis = Math.max(ttlMillis, Math.min(lasted, JobRunner.LONGEST_TTL.toMillis()));
    }
    return new JobRecord.Run(
        isOfEarlierRuns ? id + StoredTexts.EARLIER_RUNS : id, Duration.ofMillis(ttlMillis));
  }

  /** G1: the lease counts from when the write was sent. */
  void renewed(long sentNanos, Duration ttl) {
    renewedNanos = sentNanos;
    untilNanos = sentNanos + (long) (ttl.toNanos() * (1 - runner.maxClockDrift()));
  }

  void begin(JobEvent.Started run) {
    if (runs.isEmpty()) {
      busySinceNanos = run.atNanos();
    }
    latest = run.claim();
    if (hasStoppedRun) {
      // X4: the fence might otherwise refuse every later run, for as long as they overlap.
      token = latest.token();
      hasStoppedRun = false;
    }
    hasLatestEnded = false;
    runs.put(run.request(), run);
  }

  /** The record can owe a retry only to its claim. */
  boolean owesRetryAfter(JobRequest failed, Retries retries) {
    JobEvent.Started run = runs.get(failed);
    return run != null && run.claim().equals(latest) && retries.waitAfter(latest).isPresent();
  }

  /** Returns the claim of the run; null if it is none of this lease. */
  @Nullable Claim end(
      JobRequest request, Outcome outcome, String error, Retries retries, JobTime now) {
    JobEvent.Started run = runs.get(request);
    if (run == null) {
      return null;
    }
    boolean isLatest = run.claim().equals(latest);
    // The record can owe a retry only to its claim, and an earlier run must not erase that.
    boolean keepsResult =
        retries.repeatsFailures() && hasLatestEnded && outcome != Outcome.ABANDONED;
    if (!awaitsRetry() && !keepsResult) {
      RetryMark mark = owesRetryAfter(request, retries) ? RetryMark.OWED : RetryMark.NOT_OWED;
      String text = outcome == Outcome.FAILED ? mark.appendTo(error) : JobSpec.storable(error);
      result =
          new Result(
              outcome,
              now.since(run.atNanos()).truncatedTo(ChronoUnit.MILLIS),
              outcome == Outcome.ABANDONED && !isLatest ? StoredTexts.NOT_REPEATED : text);
    }
    hasLatestEnded |= isLatest;
    hasStoppedRun |= outcome == Outcome.ABANDONED;
    hasEndedInTime = isValid(now.nanos());
    ended = keepsResult ? ended : now;
    runs.remove(request);
    return run.claim();
  }

  /**
   * Notes that a run has reached its time limit, and returns it; null if it is none of this lease.
   */
  JobEvent.@Nullable Started timeOut(JobRequest request) {
    JobEvent.Started run = runs.get(request);
    timedOut = run == null ? timedOut : run;
    return run;
  }

  boolean hasTimedOut() {
    return timedOut != null;
  }

  /** Returns the run that has reached its time limit, until it has its result. */
  JobEvent.@Nullable Started closing() {
    return isRunning() ? timedOut : null;
  }

  /** Ends the lease until it is renewed. */
  void expire(JobTime now) {
    untilNanos = now.nanos();
  }

  void abandon() {
    isAbandoned = true;
  }
}

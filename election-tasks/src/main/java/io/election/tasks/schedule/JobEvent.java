package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An output of a {@link JobMachine}. */
public sealed interface JobEvent {

  /** The request runs under a claim. {@link JobMachine#end} has to follow. */
  record Started(JobRequest request, Claim claim, RunLease lease, long atNanos)
      implements JobEvent {}

  /** The request runs under the election's lease. {@link JobMachine#end} has to follow. */
  record StartedUnrecorded(JobRequest request, Instant due) implements JobEvent {}

  /** The request does not run. */
  record Refused(JobRequest request, boolean isStoreFailing) implements JobEvent {}

  /** A successor without records has to wait for this time (rule J14). */
  record Reserve(Duration time) implements JobEvent {}

  /** A run has thrown. */
  record Failed() implements JobEvent {}

  /**
   * A run of a job with {@code retries} has thrown (rule J20).
   *
   * @param hasDelay whether the job repeats failed runs at all
   * @param retryAfter empty if no other attempt follows
   */
  record FailedAttempt(Claim claim, boolean hasDelay, Optional<Duration> retryAfter)
      implements JobEvent {}

  /**
   * Firings are late because they wait for each other. One job reports that for all (rule J12).
   *
   * @param isOnDemand whether they may wait for their name, and not only for a thread
   */
  record Queued(Instant due, boolean isOnDemand) implements JobEvent {}

  /** A run begins late, or stands for all firings from the first one. */
  record CaughtUp(Instant first, Instant due) implements JobEvent {}

  /**
   * These firings will never run.
   *
   * @param count at most 1,000
   * @param cause completes a sentence
   */
  record Missed(Instant first, Instant last, int count, String cause) implements JobEvent {}

  /** This replica skips a firing without a record, and knows no other leader (rule J3). */
  record MissedUnrecorded(Instant due, long total, boolean warns) implements JobEvent {}

  /**
   * These firings fell into a run of the job (rule J7).
   *
   * @param count at most 1,000; zero if the end of the run reports them again
   * @param run the due time of that run
   */
  record Skipped(Instant first, Instant last, int count, Instant run) implements JobEvent {}

  /** A leader without records may have run these firings, so they are not caught up. */
  record LeftToUnmarked(Instant first, Instant last) implements JobEvent {}

  /** This replica replaces the stored schedule. */
  record Rescheduled(String before, String after) implements JobEvent {}

  /** The job takes over the state of records that had its place (rule J18). */
  record Inherited(List<JobRecord> from, boolean isPaused) implements JobEvent {}

  /**
   * This replica abandons a run that is no longer renewed.
   *
   * @param mayOverlap whether earlier runs may have shared its lease
   */
  record Abandoned(Claim claim, boolean isRepeated, boolean mayOverlap) implements JobEvent {}

  /** A run of this replica has stopped for want of its lease, and so is abandoned (rule J16). */
  record Stopped(Claim claim, boolean isRepeated) implements JobEvent {}

  /**
   * A run of this replica has reached its time limit (rule J29).
   *
   * @param wasAbandoned whether it had lost its lease for good, which was reported then
   */
  record TimedOut(Claim claim, boolean isRepeated, boolean wasAbandoned) implements JobEvent {}

  /**
   * A run of this replica was abandoned, and its code still runs.
   *
   * @param isByOperator whether its lease was still valid. The job then goes on without it
   */
  record Lost(Claim claim, RunLease lease, boolean isByOperator) implements JobEvent {
    /** Returns whether no successor and no time limit reports the run as abandoned. */
    public boolean isOnlyReport() {
      return isByOperator && !lease.hasTimedOut();
    }
  }

  /** No leader has created the record, although there was time for that. */
  record LacksLeader() implements JobEvent {}

  /** The reason why the job does not run has changed; empty if it is on schedule (rule J12). */
  record Problem(Optional<String> text) implements JobEvent {
    /** Ends the text of a job that is overdue for this cause. */
    public static final String STORE_FAILS = "the job store fails";
  }
}

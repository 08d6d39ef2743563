package io.election.tasks.schedule;

import io.election.api.lease.JobRecord.Claim;
import java.time.Instant;

/** An output of a {@link RecordedJob}. */
public sealed interface JobEvent {

  /** The request runs now. {@link RecordedJob#end} has to follow. */
  record Started(JobRequest request, Claim claim, RunLease lease, long atNanos)
      implements JobEvent {}

  /** The request does not run. */
  record Refused(JobRequest request, boolean isStoreFailing) implements JobEvent {}

  /** A run begins late, or stands for all firings from the first one. */
  record CaughtUp(Instant first, Instant due) implements JobEvent {}

  /**
   * These firings will never run.
   *
   * @param count at most 1,000
   */
  record Missed(Instant first, Instant last, int count) implements JobEvent {}

  /** A leader without records may have run these firings, so they are not caught up. */
  record LeftToUnmarked(Instant first, Instant last) implements JobEvent {}

  /** This replica replaces the stored schedule. */
  record Rescheduled(String before, String after) implements JobEvent {}

  /** This replica abandons a run of another one. */
  record Abandoned(Claim claim, boolean isRepeated) implements JobEvent {}

  /**
   * A run of this replica was abandoned.
   *
   * @param isByOperator whether its lease was still valid. The job then goes on without it
   */
  record Lost(Claim claim, RunLease lease, boolean isByOperator) implements JobEvent {}
}

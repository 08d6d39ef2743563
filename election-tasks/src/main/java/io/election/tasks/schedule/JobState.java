package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;

/**
 * The part that one replica has in a recorded job. {@code docs/internals/jobs.md} shows the
 * transitions.
 */
sealed interface JobState {

  /** The replica holds nothing. The record may show the run of another one. */
  record Idle() implements JobState {}

  /** A state with a lease. */
  sealed interface Leased extends JobState {
    RunLease lease();
  }

  /**
   * A claim was sent, and its run has not begun.
   *
   * @param before the record that takes the claim back
   */
  record Claiming(RunLease lease, Claim claim, JobRecord before, JobCall.Write write)
      implements Leased {}

  /** The replica renews the lease until its runs have ended, and then writes their result. */
  record Holding(RunLease lease) implements Leased {}

  /** The run was abandoned, but its code still runs and excludes others of this replica. */
  record Lost(RunLease lease) implements Leased {}
}

package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;

/** A call that the driver makes for a job. Its answer comes later, and names the call. */
public sealed interface JobCall {

  /** Returns when the job asked for the call. Leases count from then (rule G1). */
  long sentNanos();

  /**
   * Reads the record.
   *
   * @param changes counts the job's writes so far; an answer that one has overtaken is dropped
   * @param leads whether a leader asks, which also needs the job's {@link FormerRecords}
   */
  record Read(long changes, boolean leads, long sentNanos) implements JobCall {}

  /** Writes a record by compare-and-set. */
  record Write(JobRecord record, String version, long sentNanos) implements JobCall {}

  /** Raises the job's fence, and waits for the transactions that have passed it (rule X4). */
  record RaiseFence(Claim abandoned, long token, long sentNanos) implements JobCall {}
}

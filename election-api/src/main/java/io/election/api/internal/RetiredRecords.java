package io.election.api.internal;

import io.election.api.lease.JobRecord;

/**
 * Recognizes the records of jobs that were cancelled, forgotten or replaced. A leader of any
 * version that still has such a job takes the mark for another schedule, and so removes it.
 */
public final class RetiredRecords {

  private RetiredRecords() {}

  /** Returns whether nothing more is expected of a record. A run keeps it in use. */
  public static boolean isRetired(JobRecord record) {
    return record.run() == null && !scheduleOf(record).equals(record.schedule());
  }

  /** Returns the schedule of a record without its mark. */
  public static String scheduleOf(JobRecord record) {
    String schedule = record.schedule();
    if (schedule.startsWith(StoredTexts.FORGOTTEN)) {
      return schedule.substring(StoredTexts.FORGOTTEN.length());
    }
    return schedule.startsWith(StoredTexts.REPLACED)
        ? schedule.substring(StoredTexts.REPLACED.length())
        : schedule;
  }
}

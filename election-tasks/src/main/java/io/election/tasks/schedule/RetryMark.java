package io.election.tasks.schedule;

import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import java.time.Instant;

/** The end of a failed run's stored error, which says whether a retry is owed (rule J20). */
public enum RetryMark {
  OWED(StoredTexts.RETRY_OWED),
  NOT_OWED(StoredTexts.NO_RETRY_OWED),
  /** An older version has stored the failure. */
  MISSING("");

  /** The longest error that leaves room for a mark. */
  public static final int LONGEST_ERROR =
      JobRecord.LONGEST_TEXT - StoredTexts.NO_RETRY_OWED.length();

  private final String text;

  RetryMark(String text) {
    this.text = text;
  }

  static RetryMark of(Result failure) {
    if (failure.error().endsWith(OWED.text)) {
      return OWED;
    }
    return failure.error().endsWith(NOT_OWED.text) ? NOT_OWED : MISSING;
  }

  String appendTo(String error) {
    return JobSpec.shorten(error, LONGEST_ERROR) + text;
  }

  /** Returns a record as applications and operators see it. */
  public static JobRecord hideIn(JobRecord record) {
    Result result = record.result();
    if (result == null || result.outcome() != Outcome.FAILED) {
      return record;
    }
    String error = result.error();
    return withError(record, result, error.substring(0, error.length() - of(result).text.length()));
  }

  /** Only a success uses the time of its end. */
  static JobRecord withError(JobRecord record, Result failure, String error) {
    return record.withResult(new Result(Outcome.FAILED, failure.duration(), error), Instant.MIN);
  }
}

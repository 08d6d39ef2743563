package io.election.api.lease;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of one scheduled job. It does not grow with the number of runs. All times and
 * durations are whole milliseconds, and no text has a control character.
 *
 * @param id at most {@link #LONGEST_TEXT} characters, compared exactly
 * @param schedule describes the schedule and its zone, in at most {@link #LONGEST_TEXT} characters
 * @param nextDue the earliest firing that is still owed; null if none is planned
 * @param claim the latest claimed firing; null before the first
 * @param run the lease under which that firing runs; null if it has ended
 * @param result of the latest run that has ended
 * @param lastSuccess when the latest successful run ended
 * @param paused whether an operator has paused the job
 * @param runRequested whether an operator has asked for a run that has not begun yet
 */
public record JobRecord(
    String id,
    String schedule,
    @Nullable Instant nextDue,
    @Nullable Claim claim,
    @Nullable Run run,
    @Nullable Result result,
    @Nullable Instant lastSuccess,
    boolean paused,
    boolean runRequested) {

  /** The limit for each text in a record, in UTF-16 units. */
  public static final int LONGEST_TEXT = 255;

  /**
   * A firing that a replica has claimed.
   *
   * @param previousDue the due time of the claim before this one
   * @param attempt 1, or more for the repetition of an abandoned or failed run
   * @param token the fencing token under which the run began
   */
  public record Claim(
      Instant due,
      @Nullable Instant previousDue,
      int attempt,
      String replica,
      long token,
      Instant started) {}

  /**
   * The lease of a run.
   *
   * @param id is unique, so that a replica recognizes its claim after a lost answer
   * @param ttl how long the record has to stay unchanged before the run is abandoned
   */
  public record Run(String id, Duration ttl) {}

  /**
   * The end of a run.
   *
   * @param error describes the failure, and may end with whether a retry is owed; for an abandoned
   *     run, it says whether the firing is given up; otherwise empty
   */
  public record Result(Outcome outcome, Duration duration, String error) {}

  /** The ways in which a run ends. */
  public enum Outcome {
    /** It returned. */
    SUCCEEDED,
    /** It threw. */
    FAILED,
    /**
     * Its replica stopped renewing it, it stopped for want of its lease, it reached its time limit,
     * or an operator ended it.
     */
    ABANDONED
  }

  /**
   * Checks that the parts fit together.
   *
   * @throws IllegalArgumentException if a run has no claim, or no positive ttl
   */
  public JobRecord {
    if (run != null && (claim == null || run.ttl().compareTo(Duration.ZERO) <= 0)) {
      throw new IllegalArgumentException("a run needs a due time and a positive ttl");
    }
  }

  /** Returns the record of a job that has never run. */
  public static JobRecord of(String id, String schedule) {
    return new JobRecord(id, schedule, null, null, null, null, null, false, false);
  }

  /** Returns this record with another schedule and next firing. */
  public JobRecord withPlan(String newSchedule, @Nullable Instant next) {
    return new JobRecord(
        id, newSchedule, next, claim, run, result, lastSuccess, paused, runRequested);
  }

  /** Returns this record with another claim and lease. */
  public JobRecord withRun(@Nullable Claim newClaim, @Nullable Run newRun) {
    return new JobRecord(
        id, schedule, nextDue, newClaim, newRun, result, lastSuccess, paused, runRequested);
  }

  /** Returns this record with the result of a run that ended at that time. */
  public JobRecord withResult(Result newResult, Instant ended) {
    Instant success = newResult.outcome() == Outcome.SUCCEEDED ? ended : lastSuccess;
    return new JobRecord(
        id, schedule, nextDue, claim, run, newResult, success, paused, runRequested);
  }

  /** Returns this record with other flags. */
  public JobRecord withFlags(boolean isPaused, boolean isRunRequested) {
    return new JobRecord(
        id, schedule, nextDue, claim, run, result, lastSuccess, isPaused, isRunRequested);
  }
}

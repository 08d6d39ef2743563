package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an abandoned firing is repeated (rule J10). The record has no field for that, so
 * two of its texts carry it.
 */
final class Retries {

  /** The error of an abandoned run that no later version of the job repeats. */
  static final String NOT_REPEATED = "the run was abandoned, and its firing is not repeated";

  /** Ends the id of a lease whose claimed firing has ended, while earlier runs go on. */
  static final String EARLIER_RUNS = "-earlier";

  /** Begins the id of a lease that runs share, since its successor may declare no overlap. */
  static final String SHARED = "shared-";

  private final int allowed;

  /** The latest record whose firing this replica has seen end for good. A restore may undo it. */
  private @Nullable JobRecord finished;

  Retries(int allowed) {
    this.allowed = allowed;
  }

  static String leaseId(String stored) {
    return stored.endsWith(EARLIER_RUNS)
        ? stored.substring(0, stored.length() - EARLIER_RUNS.length())
        : stored;
  }

  static boolean hasOnlyEarlierRuns(JobRecord record) {
    return record.run() != null && record.run().id().endsWith(EARLIER_RUNS);
  }

  static boolean mayHaveEarlierRuns(JobRecord record) {
    return hasOnlyEarlierRuns(record)
        || (record.run() != null && record.run().id().startsWith(SHARED));
  }

  static boolean isAbandoned(@Nullable Result result) {
    return result != null && result.outcome() == Outcome.ABANDONED;
  }

  static boolean isUndecided(@Nullable Result result) {
    return result != null && isAbandoned(result) && !result.error().equals(NOT_REPEATED);
  }

  static boolean precedes(Claim one, Claim other) {
    return one.token() <= other.token()
        && (one.due().equals(other.due())
            ? one.attempt() < other.attempt()
            : one.due().isBefore(other.due()));
  }

  /** Returns the record without its lease. A claimed firing that has ended is not repeated. */
  static JobRecord abandon(JobRecord record, Instant now) {
    boolean hasEnded = hasOnlyEarlierRuns(record) && !isUndecided(record.result());
    return record
        .withRun(record.claim(), null)
        .withResult(
            new Result(Outcome.ABANDONED, Duration.ZERO, hasEnded ? NOT_REPEATED : ""), now);
  }

  /** Remembers a record if its firing has ended for good. */
  void see(JobRecord record, JobTime now) {
    if (record.claim() != null
        && record.result() != null
        && (record.run() == null || hasOnlyEarlierRuns(record))
        && !isUndecided(record.result())
        && !hasSeenEnd(record.claim(), now)) {
      finished = record;
    }
  }

  private boolean hasSeenEnd(Claim claim, JobTime now) {
    Claim known = finished == null ? null : finished.claim();
    // A claim from a wrong clock must not cover the firings after a reset.
    return known != null
        && (claim.equals(known)
            || (precedes(claim, known)
                && known.due().isBefore(now.wall().plus(FiringPlan.MOST_SKEW))));
  }

  boolean allowsAnother(Claim claim) {
    return claim.attempt() <= allowed;
  }

  /** Returns a record whose firing has ended, with the decision if that is not to be repeated. */
  JobRecord decide(JobRecord record, JobTime now) {
    Claim claim = record.claim();
    Result result = record.result();
    if (claim == null || result == null || !isUndecided(result)) {
      return record;
    } else if (allowsAnother(claim) && !hasSeenEnd(claim, now)) {
      return record;
    } else if (finished != null && claim.equals(finished.claim())) {
      return record.withResult(
          Objects.requireNonNull(finished.result()),
          Objects.requireNonNullElse(finished.lastSuccess(), now.wall()));
    }
    return record.withResult(
        new Result(Outcome.ABANDONED, result.duration(), NOT_REPEATED), now.wall());
  }
}

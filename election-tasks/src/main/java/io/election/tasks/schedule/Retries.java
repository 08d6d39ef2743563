package io.election.tasks.schedule;

import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an abandoned or failed firing is repeated (rules J10, J20). The record has no
 * field for that: {@link StoredTexts} mark the result, and the wait after a failure is computed.
 */
final class Retries {

  private static final Duration LONGEST_WAIT = Duration.ofDays(36_525);

  /**
   * An older version's failure that has waited longer than this was probably never to be retried.
   */
  private static final Duration LATEST_UNMARKED = Duration.ofDays(7);

  private final int allowed;

  /** Zero if failed runs are not repeated. */
  private final Duration delay;

  /** The latest record whose firing this replica has seen end for good. A restore may undo it. */
  private @Nullable JobRecord finished;

  Retries(JobSpec spec, Duration delay) {
    this.allowed = spec.retries();
    // The next firing of a frequent job would replace each retry.
    this.delay = spec.schedule().isFrequent() ? Duration.ZERO : delay;
  }

  static String leaseId(String stored) {
    return stored.endsWith(StoredTexts.EARLIER_RUNS)
        ? stored.substring(0, stored.length() - StoredTexts.EARLIER_RUNS.length())
        : stored;
  }

  static boolean hasOnlyEarlierRuns(JobRecord record) {
    return record.run() != null && record.run().id().endsWith(StoredTexts.EARLIER_RUNS);
  }

  static boolean mayHaveEarlierRuns(JobRecord record) {
    return hasOnlyEarlierRuns(record)
        || (record.run() != null && record.run().id().startsWith(StoredTexts.SHARED_RUN));
  }

  static boolean isAbandoned(@Nullable Result result) {
    return result != null && result.outcome() == Outcome.ABANDONED;
  }

  static boolean isUndecided(@Nullable Result result) {
    return result != null
        && isAbandoned(result)
        && !result.error().equals(StoredTexts.NOT_REPEATED);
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
            new Result(Outcome.ABANDONED, Duration.ZERO, hasEnded ? StoredTexts.NOT_REPEATED : ""),
            now);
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

  boolean repeatsFailures() {
    return !delay.isZero();
  }

  /** Returns the wait after this attempt has failed; empty if no other attempt follows. */
  Optional<Duration> waitAfter(Claim failed) {
    if (!repeatsFailures() || !allowsAnother(failed)) {
      return Optional.empty();
    }
    Duration wait = delay;
    for (int count = 1; count < failed.attempt() && wait.compareTo(LONGEST_WAIT) < 0; count++) {
      wait = wait.plus(wait);
    }
    return Optional.of(wait);
  }

  /** Returns whether the retry of an attempt that fails now is due before the next firing. */
  boolean precedesNextFiring(Claim failed, JobSchedule schedule, Instant now) {
    boolean hasFixedRate =
        schedule instanceof JobSchedule.Interval interval && !interval.countsFromEnd();
    Instant next = schedule.after(hasFixedRate ? failed.due() : now);
    return waitAfter(failed)
        .filter(wait -> next == null || now.plus(wait).isBefore(next))
        .isPresent();
  }

  /**
   * J20: returns when the failed firing of a record is to be repeated, or null.
   *
   * @param unchanged for how long this replica has seen the record. It bounds the wait, since the
   *     runner's clock may have been ahead
   */
  @Nullable Instant afterFailure(JobRecord record, Duration unchanged, JobTime now) {
    Claim claim = record.claim();
    Result result = record.result();
    if (claim == null
        || result == null
        || record.run() != null
        || result.outcome() != Outcome.FAILED
        || RetryMark.of(result) == RetryMark.NOT_OWED
        || isOutdated(record, claim, result, now)
        || hasSeenLaterEnd(claim, now)) {
      return null;
    }
    Instant ended = claim.started().plus(result.duration());
    Instant seen = now.wall().minus(unchanged);
    return waitAfter(claim).map((ended.isBefore(seen) ? ended : seen)::plus).orElse(null);
  }

  /** A pause explains the wait, and a second attempt shows that the job has had retries. */
  private boolean isOutdated(JobRecord record, Claim claim, Result failure, JobTime now) {
    Duration age = Duration.between(claim.started().plus(failure.duration()), now.wall());
    return RetryMark.of(failure) == RetryMark.MISSING
        && !record.paused()
        && claim.attempt() == 1
        && age.compareTo(delay.plus(LATEST_UNMARKED)) > 0;
  }

  /** J20: returns a record without a run, with the decision about an older version's failure. */
  JobRecord markFailure(JobRecord record, JobTime now, Consumer<JobEvent> reasons) {
    Claim claim = record.claim();
    Result result = record.result();
    if (!repeatsFailures()
        || claim == null
        || result == null
        || result.outcome() != Outcome.FAILED
        || RetryMark.of(result) != RetryMark.MISSING) {
      return record;
    }
    RetryMark mark = allowsAnother(claim) ? RetryMark.OWED : RetryMark.NOT_OWED;
    if (mark == RetryMark.OWED && isOutdated(record, claim, result, now)) {
      mark = RetryMark.NOT_OWED;
      reasons.accept(
          new JobEvent.Missed(
              claim.due(),
              claim.due(),
              1,
              "it failed under an older version of Election, and a retry would be over seven days"
                  + " late; request a run if you still need it"));
    }
    return RetryMark.withError(record, result, mark.appendTo(result.error()));
  }

  private boolean hasSeenLaterEnd(Claim claim, JobTime now) {
    return finished != null && !claim.equals(finished.claim()) && hasSeenEnd(claim, now);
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
        new Result(Outcome.ABANDONED, result.duration(), StoredTexts.NOT_REPEATED), now.wall());
  }
}

package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import io.election.tasks.schedule.JobState.Claiming;
import io.election.tasks.schedule.JobState.Idle;
import io.election.tasks.schedule.JobState.Leased;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Computes the records that a job writes in each {@link JobState}. A part of {@link
 * RecordedPolicy}.
 */
record RecordDrafts(
    JobSpec spec,
    JobRunner runner,
    JobView view,
    FiringPlan plan,
    Retries retries,
    Overruns overruns,
    Inheritance inheritance,
    MethodLock method) {

  /** Returns the stored record, with all that this replica has still to write about past runs. */
  JobRecord present(JobState state, JobTime now, Consumer<JobEvent> reasons) {
    JobRecord record = Objects.requireNonNullElseGet(view.record(), () -> plan.create(now));
    if (!(state instanceof Leased leased)) {
      if (record.run() == null
          && !plan.isScheduleOf(record)
          && method.withScheduleOf(record).findAny().isPresent()) {
        // J18: its past is that of another schedule, which now has another number.
        record = plan.create(now).withFlags(record.paused(), false);
      }
      return record.run() == null
          ? retries.markFailure(
              overruns.decide(retries.decide(inheritance.applyTo(record, now, reasons), now), now),
              now,
              reasons)
          : record;
    }
    RunLease lease = leased.lease();
    if (!lease.latest().equals(record.claim())) {
      record =
          plan.planAfter(record, lease.latest().due(), null)
              .withRun(lease.latest(), record.run())
              .withFlags(record.paused(), false);
    }
    Result result = lease.result();
    if (result == null) {
      return record;
    }
    record = record.withResult(result, lease.ended().wall());
    record = lease.hasLatestEnded() ? retries.decide(record, now) : record;
    if (lease.isRunning()) {
      return record;
    }
    record = plan.planAfterRun(record, result.duration(), lease.ended().wall(), reasons);
    record = overruns.decide(record, now);
    // A job with a lock writes nothing more until its next firing.
    return plan.enterOwnZone(record, now, reasons);
  }

  /** The same, without the firings that will never run. */
  JobRecord planned(JobState state, JobTime now, Consumer<JobEvent> reasons) {
    return plan.update(present(state, now, reasons), now, reasons);
  }

  /** Returns the due time that a request would claim in a planned record. */
  @Nullable Instant due(JobState state, JobRecord record, JobRequest request, JobTime now) {
    Instant due = owed(state, record, request, now);
    return due != null && overruns.admits(due) ? due : null;
  }

  private @Nullable Instant owed(
      JobState state, JobRecord record, JobRequest request, JobTime now) {
    if (record.paused()) {
      return null;
    } else if (owesRetry(state, record)) {
      return plan.isWarm(now) ? FiringPlan.lastDue(record) : null;
    }
    Duration unchanged = state instanceof Idle ? now.since(view.seenNanos()) : Duration.ZERO;
    Instant due = plan.due(record, request, unchanged, now);
    if (due != null || !(state instanceof Idle) || !plan.isWarm(now)) {
      return due;
    }
    // J20: any later firing replaces the retry of a failed one.
    Instant retry = retries.afterFailure(record, unchanged, now);
    return retry == null || retry.isAfter(now.wall()) ? null : FiringPlan.lastDue(record);
  }

  private static boolean owesRetry(JobState state, JobRecord record) {
    return record.claim() != null
        && Retries.isUndecided(record.result())
        && (state instanceof Leased leased ? leased.lease().awaitsRetry() : record.run() == null);
  }

  Claiming claim(
      JobState state, JobRecord record, Instant due, JobRequest request, long token, JobTime now) {
    Claim last = record.claim();
    boolean awaitsRetry = retries.afterFailure(record, Duration.ZERO, now) != null;
    boolean isRetry =
        owesRetry(state, record) || (awaitsRetry && due.equals(FiringPlan.lastDue(record)));
    boolean hasFailed = record.result() != null && record.result().outcome() != Outcome.SUCCEEDED;
    // A run that makes up for a failed one covers that run's time too.
    boolean replacesRetry =
        awaitsRetry
            || (last != null && spec.hasTimedOut(record.result()) && retries.allowsAnother(last));
    boolean coversLast = isRetry || replacesRetry || (record.runRequested() && hasFailed);
    Claim claim =
        new Claim(
            due,
            last == null ? null : coversLast ? last.previousDue() : last.due(),
            last != null && isRetry ? last.attempt() + 1 : 1,
            runner.name(),
            tokenAfter(last, token, now),
            now.wall());
    RunLease lease =
        state instanceof Leased leased
            ? leased.lease()
            : new RunLease(runner, claim, spec.mayOverlap(), now);
    JobRecord next =
        (isRetry ? record : plan.planAfter(record, due, request.nextDue).withFlags(false, false))
            .withRun(claim, lease.toStore(false, now));
    return new Claiming(lease, claim, record, new JobCall.Write(next, view.version(), now.nanos()));
  }

  /** Without an election the record counts. The clock keeps tokens rising if it is deleted. */
  private static long tokenAfter(@Nullable Claim last, long token, JobTime now) {
    return token != JobMachine.NO_ELECTION
        ? token
        : Math.max(now.wall().toEpochMilli(), last == null ? 1 : last.token() + 1);
  }

  /** J4: a claim is repeated until it is confirmed in time, or is taken back if nobody waits. */
  JobRecord finishClaim(Claiming sent, boolean isAwaited, JobTime now) {
    JobRecord record = view.record();
    if (record == null || view.version().equals(sent.write().version())) {
      // Either write keeps the first one from taking effect later.
      return isAwaited ? sent.write().record() : sent.before();
    } else if (isAwaited) {
      return record;
    }
    JobRecord before = sent.before();
    return before
        .withRun(before.claim(), before.run() == null ? null : toStore(sent.lease(), now))
        .withFlags(record.paused(), before.runRequested() || record.runRequested());
  }

  /** The id of a frequent job's lease stays, or an operator could hardly name it. */
  JobRecord.Run toStore(RunLease lease, JobTime now) {
    return lease.toStore(lease.hasLatestEnded() && !spec.schedule().isFrequent(), now);
  }

  /** J11: a leader that an abandoned run blocks shows it in the record, for an operator to free. */
  @Nullable JobRecord showLost(RunLease lease, boolean leads, JobTime now) {
    JobRecord record = view.record();
    if (record != null && leads && lease.isRunning()) {
      return lease.needsRenewal(now)
          ? record.withRun(
              Objects.requireNonNullElse(record.claim(), lease.latest()), lease.toStore(true, now))
          : null;
    } else if (record != null && lease.isIn(record)) {
      lease.expire(now);
      return record.withRun(record.claim(), null);
    }
    return null;
  }
}

package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica's decisions about a job that has a record (rules J4 to J14). It reads no clock and
 * calls no store. Its driver makes one read or write at a time, reports the result, and takes the
 * {@link #events}. Not safe for use by several threads.
 */
public final class RecordedJob {

  /** Stands for the token of a job that every replica may claim. */
  public static final long NO_ELECTION = -1;

  private static final JobRequest ON_DEMAND = new JobRequest(null, null);

  private final JobSpec spec;
  private final JobRunner runner;
  private final JobView view;
  private final FiringPlan plan;
  private final OverdueCheck overdue;
  private final List<JobEvent> events = new ArrayList<>();

  /** A write may be tried many times, and its reason is reported once. */
  private final Map<Class<?>, JobEvent> reported = new HashMap<>();

  private long token = CronJob.NO_TOKEN;
  private @Nullable Waiting waiting;
  private @Nullable Claiming claiming;
  private @Nullable RunLease lease;

  /** A compare-and-set for the driver to make. */
  public record Write(JobRecord record, String version, long sentNanos) {}

  private record Waiting(JobRequest request, long sinceNanos) {}

  /** A claim that was sent, and whose run has not begun. */
  private record Claiming(JobRequest request, Claim claim, JobRecord before, Write write) {}

  /** Makes the job of a replica that does not lead yet. */
  public RecordedJob(JobSpec spec, JobRunner runner, JobTime now) {
    this.spec = spec;
    this.runner = runner;
    this.view = new JobView(runner, now);
    this.plan = new FiringPlan(spec, now);
    this.overdue = new OverdueCheck(spec, runner, view, plan, now);
  }

  /**
   * Notes whether this replica leads. To be called before each other input.
   *
   * @param ownToken the token of its leadership, or {@link CronJob#NO_TOKEN}
   */
  public void observe(long ownToken, JobTime now) {
    if (ownToken != token) {
      token = ownToken;
      plan.leadsSinceNanos = now.nanos();
    }
    if (waiting != null && claiming == null && !leads()) {
      refuse();
    }
  }

  private boolean leads() {
    return token != CronJob.NO_TOKEN;
  }

  private boolean isCurrent() {
    return view.isConfirmedSince(plan.leadsSinceNanos);
  }

  /** Returns whether the record has to be read at once. */
  public boolean needsRead(JobTime now) {
    JobRecord.Run other = runOfOther();
    return view.mayAsk(now)
        && (!isCurrent() || (leads() && other != null && view.mayHaveExpired(other, now)));
  }

  /** Returns whether the record is read at each poll; otherwise a read in each ttl is enough. */
  public boolean isActive(JobTime now) {
    return runOfOther() != null
        || (lease != null && view.damage != null)
        || (lease == null && nextDue().filter(due -> due.isBefore(now.wall())).isPresent());
  }

  /** Returns the record as it was last seen. */
  public Optional<JobRecord> record() {
    return Optional.ofNullable(view.record);
  }

  /** Returns whether this replica has seen no renewal of a run for its ttl. */
  public boolean hasExpired(JobRecord.Run run) {
    return run.equals(runOfOther()) && view.hasExpired(run);
  }

  /** Returns the next due time in the record. */
  public Optional<Instant> nextDue() {
    return Optional.ofNullable(view.record).map(JobRecord::nextDue);
  }

  /** Returns whether a firing is being claimed, runs or is being recorded. */
  public boolean isBusy() {
    return waiting != null || lease != null;
  }

  /** Returns whether a drain has to wait. It does not wait for a write that cannot be made. */
  public boolean holdsDrains() {
    return waiting != null
        || isRunning()
        || (lease != null && !view.isFailing && view.damage == null);
  }

  /** J9: notes before the first read that this replica has just had an outage. */
  public void inheritOutage() {
    view.inheritOutage();
  }

  /** Returns whether code of the job runs on this replica. */
  public boolean isRunning() {
    return lease != null && lease.running > 0;
  }

  /**
   * Returns why the job does not run, as the end of a sentence about it. To be asked at each poll.
   */
  public Optional<String> problem(JobTime now) {
    return Optional.ofNullable(overdue.problem(now));
  }

  /** Returns the outputs since the last call. */
  public List<JobEvent> events() {
    List<JobEvent> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  private JobRecord.@Nullable Run runOfOther() {
    JobRecord record = view.record;
    return record == null || (lease != null && !lease.isLost && lease.isIn(record))
        ? null
        : record.run();
  }

  /**
   * Returns whether the framework should fire the job now (rules J6, J8, J10).
   *
   * @param fired the due time of the latest firing of its own timer
   */
  public boolean wantsFiring(Instant fired, JobTime now) {
    if (!spec.firesOnDemand() || !isCurrent() || !admits(ON_DEMAND, now)) {
      return false;
    }
    Instant next = nextDue().orElse(Instant.MIN);
    boolean isTimerAboutToFire =
        spec.schedule() instanceof JobSchedule.Cron
            && next.isAfter(fired)
            && plan.hasLedSince(next, now)
            && !next.isAfter(now.wall())
            && now.wall().isBefore(next.plus(FiringPlan.ON_TIME));
    return !isTimerAboutToFire;
  }

  /** Returns false if a request would be refused, so that the scheduler can skip the firing. */
  public boolean admits(JobRequest request, JobTime now) {
    // J11: a run that has lost its lease still excludes others of this replica.
    if (!leads() || waiting != null || claiming != null || (isRunning() && !spec.mayOverlap())) {
      return false;
    } else if (!isCurrent() || runOfOther() != null) {
      // A firing that can be caught up does not keep a scheduler's thread waiting.
      return request.due != null
          && (!canBeCaughtUp()
              || (!isCurrent() && !view.isFailing && spec.schedule() instanceof JobSchedule.Cron));
    }
    return view.damage == null && due(planned(now, unreported -> {}), request, now) != null;
  }

  /** Returns the due time that a firing on demand would claim now. */
  public Optional<Instant> owedDue(JobTime now) {
    return Optional.ofNullable(due(planned(now, unreported -> {}), ON_DEMAND, now));
  }

  private boolean canBeCaughtUp() {
    return spec.firesOnDemand() && !(spec.schedule() instanceof JobSchedule.Local);
  }

  /** J7: notes that the application skips the firings up to this time on purpose. */
  public void skip(Instant due, JobTime now) {
    plan.settle(due, now);
  }

  /**
   * A guarded call asks to run. Exactly one event {@code Started} or {@code Refused} answers it.
   */
  public void request(JobRequest request, JobTime now) {
    if (!admits(request, now)) {
      events.add(new JobEvent.Refused(request, false));
    } else if (lease != null && keeps(lease, now) && lease.isValid(now.nanos())) {
      begin(
          request,
          lease,
          new Claim(now.wall(), lease.claim.due(), 1, runner.name(), token, now.wall()),
          now);
    } else {
      waiting = new Waiting(request, now.nanos());
    }
  }

  /**
   * Refuses the request that waits, if there is one. A claim that was sent for it is taken back.
   */
  public void refuse() {
    if (waiting != null) {
      events.add(new JobEvent.Refused(waiting.request(), view.isFailing));
      waiting = null;
    }
  }

  private void begin(JobRequest request, RunLease held, Claim claim, JobTime now) {
    held.begin(claim, now);
    plan.settle(claim.due(), now);
    events.add(new JobEvent.Started(request, claim, held, now.nanos()));
  }

  /**
   * A run has ended.
   *
   * @param error describes what it threw; null if it returned
   */
  public void end(JobEvent.Started run, @Nullable String error, JobTime now) {
    run.lease().end(run.atNanos(), error, now);
    if (lease != null && lease.isLost && !isRunning()) {
      lease = null;
    }
  }

  /** J8: a frequent job keeps its claim while its replica leads and fires it. */
  private boolean keeps(RunLease held, JobTime now) {
    return spec.isFrequent()
        && token == held.claim.token()
        && view.record != null
        && !view.record.paused()
        && !now.hasPassed(runner.ttl(), held.ended.nanos());
  }

  /** Returns the write that is to be sent now, if there is one. */
  public Optional<Write> nextWrite(JobTime now) {
    if (!isCurrent()) {
      return Optional.empty();
    }
    JobRecord next = null;
    if (view.damage != null || (lease != null && lease.isLost)) {
      refuse();
    } else if (lease != null) {
      next = claiming != null ? finishClaim(claiming, lease, now) : hold(lease, now);
    } else if (leads()) {
      next = runOfOther() != null ? abandon(now) : claimOrPlan(now);
    }
    return Optional.ofNullable(next).map(record -> new Write(record, view.version, now.nanos()));
  }

  /**
   * Returns the stored record, with the end of this replica's run if that is still to be written.
   */
  private JobRecord present(JobTime now) {
    JobRecord record = view.record != null ? view.record : plan.create(now);
    if (lease == null || lease.result == null) {
      return record;
    }
    record = record.withResult(lease.result, lease.ended.wall());
    return isRunning()
        ? record
        : plan.planAfterRun(record, lease.result.duration(), lease.ended.wall());
  }

  private JobRecord planned(JobTime now, Consumer<JobEvent> reasons) {
    return plan.update(present(now), now, reasons);
  }

  private @Nullable Instant due(JobRecord record, JobRequest request, JobTime now) {
    return plan.due(
        record, request, lease == null ? now.since(view.seenNanos) : Duration.ZERO, now);
  }

  /** Reports before the write, so that a crash or a lost answer cannot make a loss silent. */
  private void report(JobEvent event) {
    if (!event.equals(reported.put(event.getClass(), event))) {
      events.add(event);
    }
  }

  /** J4: a firing runs only after its claim is stored. */
  private @Nullable JobRecord claimOrPlan(JobTime now) {
    JobRecord record = planned(now, this::report);
    Instant due = waiting == null ? null : due(record, waiting.request(), now);
    if (waiting == null || due == null) {
      refuse();
      return record.equals(view.record) ? null : record;
    }
    Claim last = record.claim();
    JobRecord next = record;
    Claim claim;
    if (last != null && plan.owesRetry(record)) {
      claim =
          new Claim(due, last.previousDue(), last.attempt() + 1, runner.name(), token, now.wall());
    } else {
      claim =
          new Claim(
              due,
              last == null ? null : last.due(),
              1,
              runner.name(),
              tokenAfter(last, now),
              now.wall());
      next = plan.planAfter(record, due, waiting.request().nextDue).withFlags(false, false);
    }
    if (lease == null) {
      lease = new RunLease(runner, claim, now);
    }
    next = next.withRun(claim, lease.toStore(now));
    claiming =
        new Claiming(waiting.request(), claim, record, new Write(next, view.version, now.nanos()));
    return next;
  }

  /** Without an election the record counts. The clock keeps tokens rising if it is deleted. */
  private long tokenAfter(@Nullable Claim last, JobTime now) {
    return token != NO_ELECTION
        ? token
        : Math.max(now.wall().toEpochMilli(), last == null ? 1 : last.token() + 1);
  }

  /** J4: the same write is repeated until its result is known. */
  private JobRecord finishClaim(Claiming sent, RunLease held, JobTime now) {
    JobRecord record = view.record;
    if (record == null || view.version.equals(sent.write().version())) {
      return sent.write().record();
    } else if (waiting != null) {
      // It is stored, but its lease ran out before the answer came.
      return record;
    }
    JobRecord before = sent.before();
    return before
        .withRun(before.claim(), isRunning() ? held.toStore(now) : null)
        .withFlags(record.paused(), before.runRequested() || record.runRequested());
  }

  /** J9: a run holds the job until it ends, whoever leads meanwhile. */
  private @Nullable JobRecord hold(RunLease held, JobTime now) {
    JobRecord record = present(now);
    if (!held.claim.equals(record.claim())) {
      record = plan.planAfter(record, held.claim.due(), null).withFlags(record.paused(), false);
    }
    if (!isRunning() && (waiting != null || !keeps(held, now))) {
      held.expire(now);
      return record.withRun(held.claim, null);
    } else if (held.needsRenewal(now)) {
      return record.withRun(held.claim, held.toStore(now));
    }
    return waiting == null ? null : claimOrPlan(now);
  }

  /** J10: the leader abandons a run whose record it has seen unchanged for the run's ttl. */
  private @Nullable JobRecord abandon(JobTime now) {
    JobRecord record = present(now);
    Claim claim = Objects.requireNonNull(record.claim());
    if (!view.hasExpired(Objects.requireNonNull(record.run()))) {
      if (waiting != null && (canBeCaughtUp() || due(record, waiting.request(), now) == null)) {
        refuse();
      }
      return null;
    }
    JobRecord next = JobActions.abandoned(record, now.wall());
    report(new JobEvent.Abandoned(claim, plan.owesRetry(next)));
    return next;
  }

  /**
   * A read was answered.
   *
   * @param entry null if there is no record
   */
  public void read(JobStore.@Nullable Entry entry, long sentNanos, JobTime now) {
    String before = runOfOther() == null ? null : view.version;
    view.see(entry, sentNanos, now);
    reconcile(now);
    if (before != null && !before.equals(view.version) && runOfOther() != null) {
      // That run is alive, so it skips this firing.
      refuse();
    }
  }

  /** J14: a leader without records may have led until then. */
  public void sawUnmarkedLeader(long untilNanos) {
    plan.sawUnmarkedLeader(untilNanos);
  }

  /**
   * A write was answered.
   *
   * @param version the new one; empty if the record had changed
   */
  public void written(Write write, Optional<String> version, JobTime now) {
    if (version.isEmpty()) {
      view.conflict(now);
      refuseIfFailing(now);
      return;
    }
    view.see(new JobStore.Found(write.record(), version.get()), write.sentNanos(), now);
    JobRecord.Run run = write.record().run();
    if (lease != null && run != null) {
      lease.renewed(write.sentNanos(), run.ttl());
    }
    reconcile(now);
  }

  /** A read or a write failed. The write may still take effect. */
  public void failed(JobTime now) {
    plan.failedNanos = now.nanos();
    view.failure(now);
    refuseIfFailing(now);
  }

  /** The store does not exist, so no claim was written. */
  public void foundNoStore(JobTime now) {
    view.isFailing = false;
    refuse();
    view.failure(now);
    claiming = null;
    lease = null;
  }

  private void refuseIfFailing(JobTime now) {
    if (view.isFailing && waiting != null && now.hasPassed(runner.ttl(), waiting.sinceNanos())) {
      refuse();
    }
  }

  /** Compares this replica's claim and lease with the record. */
  private void reconcile(JobTime now) {
    JobRecord record = view.record;
    if (record != null && record.run() == null) {
      plan.settle(FiringPlan.lastDue(record), now);
    }
    RunLease held = lease;
    if (held == null
        || held.isLost
        || (claiming != null
            && view.damage == null
            && view.version.equals(claiming.write().version()))) {
      return;
    }
    if (record == null || !held.isIn(record)) {
      claiming = null;
      lose(held, record, now);
    } else if (claiming != null && !claiming.claim().equals(record.claim())) {
      claiming = null;
    } else if (claiming != null && waiting != null && held.isValid(now.nanos())) {
      // J5: a claimed firing runs even if a drain has begun.
      Claiming stored = claiming;
      claiming = null;
      waiting = null;
      reportLateness(stored.before().nextDue(), stored.claim(), now);
      begin(stored.request(), held, stored.claim(), now);
    }
  }

  private void reportLateness(@Nullable Instant first, Claim claim, JobTime now) {
    if (first != null
        && claim.attempt() == 1
        && !(spec.schedule() instanceof JobSchedule.Interval)
        && (first.isBefore(claim.due()) || !plan.hasLedSince(first, now))) {
      events.add(new JobEvent.CaughtUp(first, claim.due()));
    }
  }

  private void lose(RunLease held, @Nullable JobRecord record, JobTime now) {
    boolean wasValid = held.isValid(now.nanos());
    held.expire(now);
    if (!isRunning()) {
      lease = null;
    } else if (record != null && (record.run() != null || !held.isUnknownTo(record))) {
      held.isLost = true;
      boolean isByOperator = wasValid && !held.isUnknownTo(record);
      events.add(new JobEvent.Lost(held.claim, held, isByOperator));
      lease = isByOperator ? null : held;
    }
    // Otherwise the record was deleted or restored, and the next renewal writes the run again.
  }

  /** Returns whether the record is still missing although a leader had time to create it. */
  public boolean lacksLeader(JobTime now) {
    return overdue.lacksLeader(now);
  }
}

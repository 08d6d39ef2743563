package io.election.framework.jobs;

import io.election.api.Election;
import io.election.api.lease.JobRecord;
import io.election.tasks.internal.DrivenJob;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.schedule.IntervalJob;
import io.election.tasks.schedule.JobRequest;
import io.election.tasks.schedule.JobSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which firings of one schedule go on to the guarded call: by the job's record if there is
 * a store, and by rules J1 to J3 otherwise. No method blocks. Safe for use by any thread.
 */
public final class ScheduledJob implements AutoCloseable {

  final JobDeclaration declaration;

  private final JobGuards guards;
  private final Supplier<Election> election;
  private final JobTimer timer;
  private final JobCounters counters;

  // A job has one of these two.
  private final @Nullable CronGuard cron;
  private final @Nullable IntervalJob interval;

  private final AtomicBoolean isDemandedEarly = new AtomicBoolean();
  private volatile boolean isClosed;
  private volatile @Nullable Instant unobservedDue;
  private volatile @Nullable Bound bound;

  private record Bound(JobDriver driver, DrivenJob job) {}

  ScheduledJob(
      JobGuards guards,
      JobDeclaration declaration,
      Supplier<Election> election,
      JobTimer timer,
      JobCounters counters) {
    this.guards = guards;
    this.declaration = declaration;
    this.election = election;
    this.timer = timer;
    this.counters = counters;
    JobSchedule schedule = declaration.schedule();
    boolean isInterval =
        schedule instanceof JobSchedule.Interval || schedule.equals(new JobSchedule.Local(true));
    this.interval = isInterval ? new IntervalJob(timer.overlaps()) : null;
    this.cron =
        isInterval
            ? null
            : guards.cronGuard(
                declaration.method(),
                election,
                () -> followsOwnTimer(recorded()) ? timer.nextFiring() : null,
                counters.missed);
  }

  /**
   * The framework's own timer fires the job.
   *
   * @param due by this replica's wall clock; the present time for an interval
   * @param nextDue the firing after this one, which only a stated schedule needs
   * @return empty if the firing is skipped
   */
  public Optional<Firing> fire(Instant due, @Nullable Instant nextDue) {
    DrivenJob recorded = recorded();
    JobRequest request = new JobRequest(due, nextDue);
    if (followsOwnTimer(recorded)) {
      return runsByOwnTimer(due) ? firing(request, recorded, () -> {}) : Optional.empty();
    }
    if (interval != null) {
      // J1 owes this firing if the store turns out to be missing.
      interval.fire(false);
    }
    return recorded != null && recorded.admits(request)
        ? firing(request, recorded, () -> {})
        : Optional.empty();
  }

  /**
   * The same for the firing that has revealed the job. Nobody has noted who led when it was due.
   */
  public Optional<Firing> fireFirst(Instant due) {
    unobservedDue = due;
    return fire(due, null);
  }

  /** Replaces {@link #fire} for a firing that is skipped on purpose, so it is never missed. */
  public void skip(Instant due) {
    if (cron == null || !followsOwnTimer(recorded())) {
      fire(due, null).ifPresent(Firing::skip);
    }
  }

  /** Follows {@link JobTimer#demandFiring}, on the job's thread. It is empty if nothing is owed. */
  public Optional<Firing> fireOnDemand() {
    DrivenJob recorded = recorded();
    if (interval != null
        && followsOwnTimer(recorded)
        && interval.catchUp(election.get().isLeader(), nanosUntilNextFiring())) {
      return firing(new JobRequest(Instant.now(), null), recorded, interval::caughtUp);
    }
    JobRequest request = new JobRequest(null, null);
    return recorded != null && recorded.admits(request)
        ? firing(request, recorded, () -> {})
        : Optional.empty();
  }

  private long nanosUntilNextFiring() {
    Instant next = timer.nextFiring();
    return next == null
        ? Long.MAX_VALUE
        : TimeUnit.NANOSECONDS.convert(Duration.between(Instant.now(), next));
  }

  private Optional<Firing> firing(
      JobRequest request, @Nullable DrivenJob recorded, Runnable ended) {
    boolean isDecided = followsOwnTimer(recorded);
    BooleanSupplier runsWithoutRecord =
        () -> {
          // The claim itself may have found that the store is missing.
          boolean runs =
              (recorded == null || recorded() == null)
                  && (isDecided || request.due().filter(this::runsByOwnTimer).isPresent());
          if (!runs && isDecided && interval != null) {
            interval.oweAgain();
          }
          Bound present = bound;
          if (runs && present != null) {
            // The store may appear, and must not repeat this firing.
            request.due().ifPresent(present.job()::skip);
          }
          return runs;
        };
    return Optional.of(new Firing(election.get(), request, recorded, runsWithoutRecord, ended));
  }

  private boolean followsOwnTimer(@Nullable DrivenJob recorded) {
    return recorded == null || declaration.schedule() instanceof JobSchedule.Local;
  }

  private boolean runsByOwnTimer(Instant due) {
    if (cron != null && due.equals(unobservedDue)) {
      return election.get().isLeader();
    }
    return cron != null
        ? cron.runs(due)
        : Objects.requireNonNull(interval).fire(election.get().isLeader());
  }

  /** Returns the job in the store of the present start; null if the rules without a store apply. */
  private @Nullable DrivenJob recorded() {
    Election deciding = election.get();
    JobRecords records = guards.records(deciding).orElse(null);
    if (records == null || !timer.hasRecord()) {
      return null;
    }
    DrivenJob job = records.driver().isPresent() ? bind(records, deciding) : null;
    return guards.usesStore(records) ? job : null;
  }

  private synchronized DrivenJob bind(JobRecords records, Election deciding) {
    Bound present = bound;
    if (present == null || (!isClosed && present.driver() != records.driver().orElseThrow())) {
      JobBinding binding =
          new JobBinding(
              records, declaration, deciding, guards.reservation, this::demand, counters);
      present = new Bound(binding.driver, binding.drive(timer.firesOnDemand()));
      bound = present;
    }
    if (isClosed) {
      present.job().retire();
    }
    return present.job();
  }

  private void demand() {
    isDemandedEarly.set(true);
    if (guards.hasStarted() && isDemandedEarly.getAndSet(false)) {
      timer.demandFiring();
    }
  }

  /** Looks at the election, once a second and at each of its events. */
  void look(boolean isNewLeadership) {
    DrivenJob recorded = recorded();
    Bound present = bound;
    if (isNewLeadership && present != null) {
      present.driver().look();
    }
    if (cron != null) {
      cron.look();
    }
    if (isDemandedEarly.get()
        || (interval != null
            && interval.isOwed()
            && followsOwnTimer(recorded)
            && election.get().isLeader())) {
      demand();
    }
  }

  LocalJob describe(String defaultElection) {
    String name = declaration.election().isEmpty() ? defaultElection : declaration.election();
    return new LocalJob(
        name,
        declaration.toSpec(name, timer.firesOnDemand()),
        Optional.ofNullable(recorded()),
        isOverdue());
  }

  Optional<JobRecord> lastRecord() {
    return Optional.ofNullable(bound).flatMap(present -> present.job().record());
  }

  boolean isOverdue() {
    Bound present = bound;
    return present != null
        && (present.driver().refusal().isPresent()
            ? guards.requiresStore()
            : present.job().problem().isPresent());
  }

  /** Ends the job when its schedule is cancelled. A run that has begun goes on. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      Optional.ofNullable(bound).ifPresent(present -> present.job().retire());
    }
    guards.remove(this);
  }
}

package io.election.cdi;

import io.election.api.Election;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.LockGuard;
import io.election.framework.jobs.UnrecordedCalls;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.internal.RepeatedFiring;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.schedule.JobSchedule;
import jakarta.interceptor.InvocationContext;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Decides about the calls and firings of one method of one bean class. */
final class MethodGuard {

  /** Stands in the data of a firing's invocation. */
  private interface FurtherCall {
    @Nullable Object call(InvocationContext context) throws Exception;
  }

  private static final String FURTHER_CALL = FurtherCall.class.getName();

  private final GuardedUse use;
  private final Election election;
  private final GuardedMethod method;
  private final boolean hasRunAt;
  private final boolean isEjb;
  private final Optional<JobSchedule.Cron> runAt;
  private final Map<EjbCalendar, ServerJob> automatic = new HashMap<>();

  /** The job of {@code runAt}, or of all timers that have none of their own. */
  private final @Nullable ServerJob other;

  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final UnrecordedCalls unrecorded = new UnrecordedCalls();

  /**
   * Guards a method that has passed the rules.
   *
   * @param jobs declares the method's job with this number, from 1
   */
  MethodGuard(
      GuardedUse use,
      Election election,
      GuardedMethod method,
      BiFunction<Integer, JobSchedule, ServerJob> jobs) {
    this.use = use;
    this.election = election;
    this.method = method;
    this.hasRunAt = use.hasRunAt();
    this.isEjb = use.isOfEjb();
    List<JobSchedule.Cron> parts = hasRunAt ? Calendars.ofRunAt(use) : List.of();
    parts.forEach(this::refuseClockChange);
    this.runAt = parts.stream().reduce((one, next) -> Calendars.both(one, next));
    List<EjbCalendar> calendars =
        OptionalApis.EJB ? EjbTimers.calendars(use.annotated()).distinct().toList() : List.of();
    for (EjbCalendar calendar : calendars) {
      calendar
          .warning()
          .ifPresent(line -> QueuedLogger.create().log(Level.WARNING, use.description() + line));
      calendar
          .schedule()
          .ifPresent(times -> automatic.put(calendar, jobs.apply(automatic.size() + 1, times)));
      ServerJob job = automatic.get(calendar);
      if (job == null || !job.firesOnDemand()) {
        calendar.possibleTimes().ifPresent(this::refuseClockChange);
      }
    }
    // With arguments, the application may start one schedule for each of many tasks.
    JobSchedule schedule =
        runAt.isPresent() && (use.method().getParameterCount() == 0 || use.beginsScheduleAtStart())
            ? runAt.get()
            : new JobSchedule.Local(false);
    this.other =
        hasRunAt || use.isTimeout() || automatic.size() < calendars.size()
            ? jobs.apply(automatic.size() + 1, schedule)
            : null;
  }

  /** J25: only the server fires such a timer, and it may leave this firing out. */
  private void refuseClockChange(JobSchedule.Cron schedule) {
    Optional<LocalDateTime> due =
        schedule.zoned().flatMap(times -> times.firstAtClockChange(Instant.now()));
    if (due.isPresent()) {
      throw new StartRefusedException(
          "%s can be due at %s, when the clocks change, and its timer may skip or repeat that firing; choose another hour or the zone UTC, or use LeaderScheduler",
          use.description(), due.get());
    }
  }

  @Nullable Object call(InvocationContext context) throws Exception {
    if (context.getContextData().get(FURTHER_CALL) instanceof FurtherCall further) {
      return further.call(context);
    } else if (hasRunAt) {
      return runAt(context, Objects.requireNonNull(other));
    } else if (context.getTimer() != null && OptionalApis.EJB) {
      timeOut(context, context.getTimer());
      return null;
    }
    for (Map.Entry<EjbCalendar, ServerJob> job : automatic.entrySet()) {
      if (job.getValue().isDemandedByThisThread()) {
        boolean isCancelled = job.getValue().watch.isCancelled(use, job.getKey());
        Optional<GuardedCall> claimed = job.getValue().claimOnDemand(isCancelled, method);
        expectFurtherCalls(context, job.getValue(), claimed, false);
        run(claimed, () -> proceedToCommit(context));
        return null;
      }
    }
    return callDirectly(context);
  }

  /** A follower returns null, since any other result ends the schedule for good. */
  private @Nullable Object runAt(InvocationContext context, ServerJob job) throws Exception {
    if (!job.hasRecord()) {
      unrecorded.warn(use.description(), "has a runAt schedule without a record");
    }
    job.watch.fires(null);
    try {
      return run(
          job.claim(ServerJob.lastDue(runAt, Instant.now()), null, method), context::proceed);
    } catch (Exception | Error failure) {
      if (job.hasRecord()) {
        job.watch.runAtFails();
      }
      throw failure;
    }
  }

  private @Nullable Object callDirectly(InvocationContext context) throws Exception {
    if (isEjb && !(method instanceof LockGuard)) {
      CompletionStage<Void> transaction = transaction();
      GuardedCall hold = GuardedCalls.begin(election, method.description());
      transaction.whenComplete((committed, failure) -> hold.end());
    }
    // Payara passes null for an EJB's method without parameters.
    return method.call(
        Objects.requireNonNullElse(context.getParameters(), new Object[0]), context::proceed);
  }

  private void timeOut(InvocationContext context, Object timer) throws Exception {
    if (EjbTimers.isPersistent(timer) && !hasWarned.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              use.description()
                  + " is @LeaderOnly and has a persistent timer, which may fire on one replica only; a follower skips the firing, so create the timer with persistent = false on each replica");
    }
    Optional<EjbCalendar> calendar = EjbTimers.calendar(timer);
    ServerJob job = calendar.map(automatic::get).orElse(other);
    if (job == null || !job.hasRecord()) {
      unrecorded.warn(use.description(), "has a timer without a record");
    }
    // Interval and single-action timers have no due time on which the replicas agree.
    if (job == null || calendar.isEmpty()) {
      callDirectly(context);
      return;
    }
    job.watch.fires(timer);
    Instant due = calendar.get().lastDue(Instant.now());
    // The EJB specification promises a retry after a rollback, but the firing is claimed already.
    // O13: such a retry would take no lock.
    Optional<GuardedCall> call =
        !job.equals(other) && !NameLock.isExclusive(election) && job.mayRetry(due)
            ? Optional.of(GuardedCalls.ofFiring(election, method.description(), due))
            : job.claim(due, EjbTimers.next(timer).orElse(null), method);
    call.ifPresent(begun -> job.timeoutRuns(due, begun));
    expectFurtherCalls(context, job, call, true);
    try {
      run(
          call,
          () -> {
            CompletionStage<Void> transaction = proceedToCommit(context);
            transaction.whenComplete(
                (committed, rollback) -> {
                  if (rollback != null) {
                    job.timeoutFails();
                  }
                });
            return transaction;
          });
    } catch (Exception | Error failure) {
      job.timeoutFails();
      throw failure;
    }
  }

  /**
   * J24: an outer interceptor may pass one firing on several times, as for each tenant. All firings
   * of a {@code runAt} schedule may share one invocation, so it has no further calls.
   */
  private void expectFurtherCalls(
      InvocationContext first, ServerJob job, Optional<GuardedCall> claimed, boolean isTimeout) {
    GuardedCalls.start(
        claimed,
        () -> first.getContextData().put(FURTHER_CALL, furtherCalls(job, claimed, isTimeout)));
  }

  private FurtherCall furtherCalls(
      ServerJob job, Optional<GuardedCall> claimed, boolean isTimeout) {
    RepeatedFiring firing = new RepeatedFiring();
    GuardedCall run = firing.first(claimed).orElse(null);
    return context -> {
      // An interceptor that retries a failure serves no tenants.
      if (isTimeout && (run == null || run.failure().isEmpty())) {
        job.timeoutRepeats();
      }
      if (!firing.hasRun()) {
        return null;
      } else if (run != null && !run.hasEnded()) {
        // The run lasts until the commit, so the call is a part of it.
        return run.include(() -> callDirectly(context));
      }
      return method instanceof LockGuard
          ? callDirectly(context)
          : run(job.further(firing, method), context::proceed);
    };
  }

  private @Nullable Object run(Optional<GuardedCall> call, Callable<@Nullable Object> body)
      throws Exception {
    if (call.isPresent() && call.get().leads()) {
      return method.call(call.get(), body);
    } else if (call.isPresent()) {
      call.get().end(method.refusal(call.get()).orElse(null));
    }
    return null;
  }

  /** The run lasts until the result ends. */
  private CompletionStage<Void> proceedToCommit(InvocationContext context) throws Exception {
    CompletionStage<Void> transaction = transaction();
    context.proceed();
    return transaction;
  }

  private static CompletionStage<Void> transaction() {
    return OptionalApis.TRANSACTIONS
        ? EjbTransactions.completion().orElseGet(() -> CompletableFuture.completedStage(null))
        : CompletableFuture.completedStage(null);
  }
}

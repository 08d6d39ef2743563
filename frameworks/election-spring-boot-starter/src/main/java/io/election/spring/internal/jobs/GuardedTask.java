package io.election.spring.internal.jobs;

import io.election.api.lease.JobRecord;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.spring.internal.guard.FiringAdvice;
import io.election.spring.internal.guard.FiringAdvice.JobMethod;
import io.election.tasks.internal.Firing;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.RepeatedFiring;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobSchedule;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Runs in the place of one task, and lets its job decide each firing. A skipped firing never
 * reaches the task, so Actuator and the metrics do not count it as a run. A lambda reveals its
 * method only when it calls it, so its job begins with its first firing.
 */
final class GuardedTask implements SchedulingAwareRunnable {

  /** A firing of the trigger, and the time before which the timer cannot call it. */
  record Planned(Instant due, long sinceNanos, Duration delay) {
    boolean isAhead(Clock clock) {
      return Duration.ofNanos(System.nanoTime() - sinceNanos).plus(SLACK).compareTo(delay) < 0
          && clock.instant().plus(SLACK).isBefore(due);
    }
  }

  private static final Duration SLACK = Duration.ofMillis(5);

  private final Runnable task;
  private final TaskScheduler scheduler;
  private final ScheduledJobs jobs;

  /**
   * With virtual threads, the scheduler asks the trigger for the next time before a firing runs.
   */
  private final Queue<Planned> dueTimes = new ConcurrentLinkedQueue<>();

  private final Demands timer = new Demands();
  private volatile @Nullable TimerCalls ticks;

  /** Starts a timer like the task's own, which ticks now. Null if the task has a trigger. */
  private volatile @Nullable Function<Runnable, ScheduledFuture<?>> sameTimer;

  private volatile @Nullable JobMethod method;
  private volatile @Nullable Supplier<JobSchedule> schedule;
  private volatile @Nullable ScheduledJob job;
  private volatile @Nullable ScheduledFuture<?> firings;
  private volatile boolean hasTrigger;

  // Guarded by this.
  private boolean isCancelled;
  private boolean hasWarned;

  /** The timer's latest firing. */
  private @Nullable RepeatedFiring latest;

  /** Further demands would only fill the queue of an {@code @Async} executor. */
  private volatile boolean waitsForExecutor;

  GuardedTask(
      Runnable task, @Nullable JobMethod method, TaskScheduler scheduler, ScheduledJobs jobs) {
    this.task = task;
    this.method = method;
    this.scheduler = scheduler;
    this.jobs = jobs;
  }

  synchronized void plan(Supplier<JobSchedule> planned) {
    schedule = planned;
    if (method != null) {
      job = jobs.declare(this, method, "", planned.get(), timer);
    }
  }

  void repeatBy(TimerCalls calls, Function<Runnable, ScheduledFuture<?>> likeTimer) {
    ticks = calls;
    sameTimer = likeTimer;
  }

  @Nullable ScheduledFuture<?> begin(Trigger trigger) {
    hasTrigger = true;
    ScheduledFuture<?> scheduled =
        scheduler.schedule(
            showingMethod(),
            context -> {
              Instant next = nextDue(trigger, context);
              if (next != null) {
                long nanos = System.nanoTime();
                dueTimes.add(
                    new Planned(next, nanos, Duration.between(context.getClock().instant(), next)));
                if (schedule == null) {
                  // Only this context has the clock, and so the zone, of the scheduler that runs
                  // the task.
                  JobSchedule times =
                      TaskInspection.schedule(
                          trigger, context.getClock(), method == null ? next : Instant.MAX);
                  plan(() -> times);
                }
              }
              return next;
            });
    return scheduled == null ? null : cancellable(scheduled);
  }

  /** J25: Spring's own times differ when the clocks change. A lambda may turn out to be a job. */
  private @Nullable Instant nextDue(Trigger trigger, TriggerContext context) {
    Supplier<JobSchedule> planned = schedule;
    Instant ended = context.lastCompletion();
    JobSchedule times =
        planned == null
            ? TaskInspection.schedule(trigger, context.getClock(), Instant.MAX)
            : planned.get();
    if (times.zoned().isEmpty() || (method == null && ended != null)) {
      return trigger.nextExecution(context);
    }
    Instant after = ended == null ? context.getClock().instant() : ended;
    Instant fired = context.lastScheduledExecution();
    return times.after(fired != null && fired.isAfter(after) ? fired : after);
  }

  /**
   * Lets a tracing agent name each firing after the method. An interval's timer stays anonymous,
   * because its firings are not the runs of the job.
   */
  private Runnable showingMethod() {
    ScheduledMethodRunnable found =
        method == null ? null : TaskInspection.method(task).orElse(null);
    return found == null || ShownMethod.hasForeignAnnotation(found)
        ? this
        : new ShownMethod(found, task, this);
  }

  ScheduledFuture<?> cancellable(ScheduledFuture<?> scheduled) {
    firings = scheduled;
    return new Cancellable(scheduled, this);
  }

  synchronized boolean cancel(boolean interrupts) {
    isCancelled = true;
    jobs.forget(this, job);
    Optional.ofNullable(timer.queued).ifPresent(demand -> demand.cancel(interrupts));
    return firings != null && firings.cancel(interrupts);
  }

  @Override
  public void run() {
    TimerCalls interval = ticks;
    try {
      next(interval).run();
    } finally {
      if (interval != null) {
        interval.end(System.nanoTime());
      }
    }
  }

  /** Decides whether a call of the timer is a firing, or a further call of the last one. */
  private synchronized Runnable next(@Nullable TimerCalls interval) {
    RepeatedFiring last = latest;
    TimerCalls.Kind kind;
    if (interval != null) {
      kind = interval.begin(System.nanoTime());
    } else {
      Planned planned = dueTimes.peek();
      boolean isFurther = planned == null || planned.isAhead(scheduler.getClock());
      kind = isFurther ? TimerCalls.Kind.FURTHER : TimerCalls.Kind.TICK;
    }
    if (last != null && kind == TimerCalls.Kind.FURTHER) {
      return () -> callAgain(last);
    }
    Planned planned = dueTimes.poll();
    Instant due = planned == null ? Instant.now() : planned.due();
    RepeatedFiring calls = new RepeatedFiring();
    latest = calls;
    return () -> fire(due, calls, kind == TimerCalls.Kind.EITHER ? last : null);
  }

  /**
   * @param earlier the firing that this call continues unless the record owes a new one
   */
  private void fire(Instant due, RepeatedFiring calls, @Nullable RepeatedFiring earlier) {
    ScheduledJob known = job;
    if (known == null) {
      reveal(due, calls);
      return;
    }
    carryOut(() -> known.fire(due, null), calls);
    if (earlier != null
        && earlier.hasRun()
        && calls.isRefused()
        && known.record().filter(JobRecord::paused).isEmpty()) {
      synchronized (this) {
        latest = earlier;
      }
      callAgain(earlier);
    }
  }

  private void reveal(Instant due, RepeatedFiring calls) {
    FiringAdvice.Offer offer = new FiringAdvice.Offer(called -> adopt(called, due, calls));
    try (CallScope watched = CallScope.enter(jobs.unrecorded.ofTask());
        CallScope offered = CallScope.enter(offer)) {
      task.run();
    } finally {
      if (!offer.isTaken()) {
        calls.first(Optional.empty());
      }
    }
  }

  /** J24: the application's scheduler calls the task again, as for the next tenant. */
  private void callAgain(RepeatedFiring calls) {
    ScheduledJob known = job;
    JobMethod called = method;
    if (known == null || called == null) {
      reveal(Instant.now(), calls);
    } else if (called.isAsync() ? !calls.isRefused() : calls.awaitFirst()) {
      // The executor of an @Async method may be this very thread, so only its own call waits.
      FiringAdvice.Offer offer = offer(called, new FiringAdvice.Further(calls, known));
      try (CallScope offered = CallScope.enter(offer)) {
        task.run();
      }
    }
  }

  /** A job is skipped and caught up as a whole, which would change any other work of the task. */
  private synchronized FiringAdvice.@Nullable Claimer adopt(
      JobMethod called, Instant due, RepeatedFiring calls) {
    if (job == null) {
      if (isCancelled || hasWarned) {
        return null;
      } else if (!TaskInspection.onlyCalls(called.use().method())) {
        hasWarned = true;
        QueuedLogger.create()
            .log(
                Level.WARNING,
                called.use().description()
                    + " is called directly by a scheduled task, so its firings are neither recorded nor caught up; schedule it with LeaderScheduler");
        return null;
      }
      // The order of the first firings differs between replicas, so it cannot number the schedules.
      JobSchedule planned = Objects.requireNonNull(schedule).get();
      method = called;
      job = jobs.declare(this, called, planned.text(), planned, timer);
    }
    Optional<Firing> firing = job.fireFirst(due);
    return guard -> calls.first(firing.flatMap(first -> first.awaitClaim(guard.description())));
  }

  private void carryOut(Supplier<Optional<Firing>> fired, RepeatedFiring calls) {
    JobMethod known = Objects.requireNonNull(method);
    boolean isHandedOn = false;
    try {
      Firing firing = fired.get().orElse(null);
      if (firing != null && known.isAsync()) {
        isHandedOn = handToExecutor(known, firing, calls);
      } else if (firing != null) {
        runHere(known, firing, calls);
      }
    } finally {
      if (!isHandedOn) {
        calls.first(Optional.empty());
      }
    }
  }

  /** J5: this thread makes the guarded call. */
  private void runHere(JobMethod known, Firing firing, RepeatedFiring calls) {
    GuardedCall call = calls.first(firing.awaitClaim(jobs.guard(known).description())).orElse(null);
    if (call == null) {
      return;
    }

    try (CallScope current = CallScope.enter(call)) {
      FiringAdvice.Offer offer = offer(known, guard -> Optional.of(call));
      try (CallScope offered = CallScope.enter(offer)) {
        task.run();
      }
      if (!offer.isTaken()) {
        call.end();
      }
    } catch (RuntimeException | Error failure) {
      call.end(failure);
      throw failure;
    }
  }

  private boolean handToExecutor(JobMethod known, Firing firing, RepeatedFiring calls) {
    waitsForExecutor = true;
    FiringAdvice.Claimer claimer =
        guard -> {
          waitsForExecutor = false;
          return calls.first(firing.awaitClaim(guard.description()));
        };
    FiringAdvice.Offer offer = offer(known, claimer);
    try (CallScope offered = CallScope.enter(offer)) {
      task.run();
      if (!offer.isTaken()) {
        waitsForExecutor = false;
        firing.skip();
      }
      return offer.isTaken();
    } catch (RuntimeException | Error rejected) {
      waitsForExecutor = false;
      firing.drop();
      throw rejected;
    }
  }

  private static FiringAdvice.Offer offer(JobMethod known, FiringAdvice.Claimer claimer) {
    return new FiringAdvice.Offer(called -> called.use().equals(known.use()) ? claimer : null);
  }

  @Override
  public @Nullable String getQualifier() {
    return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
  }

  @Override
  public String toString() {
    return task.toString();
  }

  /** Fires on demand, on the task's own scheduler. At most one demand waits in its queue. */
  private final class Demands implements JobTimer {
    private volatile @Nullable Future<?> queued;
    private volatile boolean hasBegun;

    @Override
    public Optional<String> threadsKey() {
      return Optional.of(SpringSchedulerHost.THREADS_KEY);
    }

    @Override
    public String bean() {
      return Objects.requireNonNull(method).bean();
    }

    @Override
    public Object method() {
      return Objects.requireNonNull(method);
    }

    @Override
    public @Nullable Instant nextFiring() {
      ScheduledFuture<?> scheduled = firings;
      return hasTrigger || scheduled == null || scheduled.isDone()
          ? Optional.ofNullable(dueTimes.peek()).map(Planned::due).orElse(null)
          : Instant.now().plusNanos(scheduled.getDelay(TimeUnit.NANOSECONDS));
    }

    @Override
    public synchronized void demandFiring() {
      if (!waitsForExecutor && (queued == null || hasBegun || queued.isDone())) {
        hasBegun = false;
        try {
          queued = submit(new Demand());
        } catch (RejectedExecutionException stopping) {
          // The firing stays owed, to a later demand or to the successor.
        }
      }
    }

    /** J24: a scheduler that repeats the tasks of one of its methods repeats this one too. */
    private @Nullable Future<?> submit(Demand demand) {
      Instant now = scheduler.getClock().instant();
      Function<Runnable, ScheduledFuture<?>> interval = sameTimer;
      if (!jobs.hasOwnScheduler) {
        return scheduler.schedule(demand, now);
      } else if (interval != null) {
        return interval.apply(demand);
      }
      AtomicBoolean isPlanned = new AtomicBoolean();
      return scheduler.schedule(demand, context -> isPlanned.getAndSet(true) ? null : now);
    }

    synchronized void begin() {
      hasBegun = true;
      if (jobs.hasOwnScheduler && sameTimer != null && queued != null) {
        queued.cancel(false);
      }
    }
  }

  /** One firing on demand. */
  private final class Demand implements SchedulingAwareRunnable {
    private final RepeatedFiring calls = new RepeatedFiring();
    private final AtomicBoolean wasCalled = new AtomicBoolean();

    @Override
    public void run() {
      if (wasCalled.getAndSet(true)) {
        callAgain(calls);
      } else {
        timer.begin();
        carryOut(() -> liveJob().flatMap(ScheduledJob::fireOnDemand), calls);
      }
    }

    @Override
    public @Nullable String getQualifier() {
      return GuardedTask.this.getQualifier();
    }

    @Override
    public String toString() {
      return task.toString();
    }
  }

  /** Synchronized, since the first demand may come before the declaration has returned. */
  private synchronized Optional<ScheduledJob> liveJob() {
    return isCancelled ? Optional.empty() : Optional.ofNullable(job);
  }

  /** Ends the job together with its schedule. */
  private record Cancellable(ScheduledFuture<?> firings, GuardedTask task)
      implements ScheduledFuture<Object> {
    @Override
    public boolean cancel(boolean interrupts) {
      return task.cancel(interrupts);
    }

    @Override
    public boolean isCancelled() {
      return firings.isCancelled();
    }

    @Override
    public boolean isDone() {
      return firings.isDone();
    }

    @Override
    public Object get() throws InterruptedException, ExecutionException {
      return firings.get();
    }

    @Override
    public Object get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      return firings.get(timeout, unit);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return firings.getDelay(unit);
    }

    @Override
    public int compareTo(Delayed other) {
      return firings.compareTo(other);
    }
  }
}

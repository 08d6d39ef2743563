package io.election.spring;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.spring.FiringAdvice.JobMethod;
import io.election.tasks.GuardedCall;
import io.election.tasks.internal.Firing;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.schedule.JobSchedule;
import java.lang.System.Logger.Level;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Runs in the place of one task, and lets its job decide each firing. A skipped firing never
 * reaches the task, so Actuator and the metrics do not count it as a run. A lambda reveals its
 * method only when it calls it, so its job begins with its first firing.
 */
final class GuardedTask implements SchedulingAwareRunnable {

  private final Runnable task;
  private final TaskScheduler scheduler;
  private final ScheduledJobs jobs;

  /**
   * With virtual threads, the scheduler asks the trigger for the next time before a firing runs.
   */
  private final Queue<Instant> dueTimes = new ConcurrentLinkedQueue<>();

  private final Demands timer = new Demands();
  private final long madeNanos = System.nanoTime();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicBoolean hasRepeated = new AtomicBoolean();
  private volatile @Nullable JobMethod method;
  private volatile @Nullable Supplier<JobSchedule> schedule;
  private volatile @Nullable ScheduledJob job;
  private volatile @Nullable ScheduledFuture<?> firings;
  private volatile boolean hasTrigger;

  // Guarded by this.
  private boolean isCancelled;
  private boolean hasWarned;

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

  @Nullable ScheduledFuture<?> begin(Trigger trigger) {
    hasTrigger = true;
    ScheduledFuture<?> scheduled =
        scheduler.schedule(
            showingMethod(),
            context -> {
              Instant next = trigger.nextExecution(context);
              if (next != null) {
                dueTimes.add(next);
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
    Optional.ofNullable(timer.latest).ifPresent(demand -> demand.cancel(interrupts));
    return firings != null && firings.cancel(interrupts);
  }

  @Override
  public void run() {
    Instant planned = dueTimes.poll();
    if (hasTrigger ? planned == null : isAheadOfInterval()) {
      warnOfRepetition();
    }
    Instant due = Objects.requireNonNullElseGet(planned, Instant::now);
    if (job != null) {
      job.fire(due, null).ifPresent(this::carryOut);
    } else {
      try (CallScope watched = CallScope.enter(jobs.unrecorded.ofTask());
          CallScope offered =
              CallScope.enter(new FiringAdvice.Offer(called -> adopt(called, due)))) {
        task.run();
      }
    }
  }

  /** Counts a call of the timer, and returns whether its interval cannot explain so many. */
  private boolean isAheadOfInterval() {
    long earlier = calls.getAndIncrement();
    ScheduledJob known = job;
    return known != null
        && known.declared().schedule() instanceof JobSchedule.Interval interval
        && earlier > (System.nanoTime() - madeNanos) / Math.max(1, interval.period().toNanos());
  }

  /** The run has ended with the first call, so the record refuses the others. */
  private void warnOfRepetition() {
    ScheduledJob known = job;
    if (known != null
        && !known.declared().schedule().isFrequent()
        && !known.declared().schedule().isLocal()
        && known.usesRecord()
        && !hasRepeated.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the scheduler calls "
                  + known.declared().method()
                  + " several times for one firing, and only the first call runs; if the calls serve tenants, loop over them in the method, or schedule a job for each with LeaderScheduler");
    }
  }

  /** A job is skipped and caught up as a whole, which would change any other work of the task. */
  private synchronized FiringAdvice.@Nullable Claimer adopt(JobMethod called, Instant due) {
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
    return guard -> firing.flatMap(first -> first.awaitClaim(guard.description()));
  }

  private void carryOut(Firing firing) {
    JobMethod known = Objects.requireNonNull(method);
    if (known.isAsync()) {
      handToExecutor(known, firing);
      return;
    }
    // J5: this thread makes the guarded call.
    GuardedCall call = firing.awaitClaim(jobs.guard(known).description()).orElse(null);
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

  private void handToExecutor(JobMethod known, Firing firing) {
    waitsForExecutor = true;
    FiringAdvice.Claimer claimer =
        guard -> {
          waitsForExecutor = false;
          return firing.awaitClaim(guard.description());
        };
    FiringAdvice.Offer offer = offer(known, claimer);
    try (CallScope offered = CallScope.enter(offer)) {
      task.run();
      if (!offer.isTaken()) {
        waitsForExecutor = false;
        firing.skip();
      }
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
  private final class Demands implements JobTimer, SchedulingAwareRunnable {
    private volatile @Nullable Future<?> latest;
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
          ? dueTimes.peek()
          : Instant.now().plusNanos(scheduled.getDelay(TimeUnit.NANOSECONDS));
    }

    @Override
    public synchronized void demandFiring() {
      if (!waitsForExecutor && (latest == null || hasBegun || latest.isDone())) {
        hasBegun = false;
        try {
          latest = scheduler.schedule(this, scheduler.getClock().instant());
        } catch (RejectedExecutionException stopping) {
          // The firing stays owed, to a later demand or to the successor.
        }
      }
    }

    @Override
    public void run() {
      hasBegun = true;
      liveJob().flatMap(ScheduledJob::fireOnDemand).ifPresent(GuardedTask.this::carryOut);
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

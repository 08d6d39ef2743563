package io.election.spring;

import io.election.framework.jobs.CronGuard;
import io.election.framework.jobs.IntervalGuard;
import io.election.spring.GuardedMethods.Use;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/**
 * Lets a guard decide each firing of a {@code @Scheduled @LeaderOnly} method (rules J1 to J3). A
 * skipped firing never reaches Spring's task, so Actuator and the metrics do not count it as a run.
 * All other tasks pass unchanged.
 */
final class GuardingScheduler implements TaskScheduler {

  private final TaskScheduler scheduler;
  private final ScheduledJobs jobs;

  GuardingScheduler(TaskScheduler scheduler, ScheduledJobs jobs) {
    this.scheduler = scheduler;
    this.jobs = jobs;
  }

  @Override
  public Clock getClock() {
    return scheduler.getClock();
  }

  @Override
  public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    Optional<Use> use = jobs.methodOf(task);
    if (use.isEmpty()) {
      return scheduler.schedule(task, trigger);
    }
    // One firing follows each answer of the trigger. With virtual threads, the scheduler asks for
    // the next time before the firing runs.
    Queue<Instant> due = new ConcurrentLinkedQueue<>();
    CronGuard guard = jobs.cron(use.get(), due::peek);
    Runnable firing =
        () -> {
          if (guard.runs(Objects.requireNonNullElseGet(due.poll(), Instant::now))) {
            task.run();
          }
        };
    return scheduler.schedule(
        new StandIn(task, firing),
        context -> {
          Instant next = trigger.nextExecution(context);
          if (next != null) {
            due.add(next);
          }
          return next;
        });
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    return atInterval(task, guarded -> scheduler.schedule(guarded, start));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return atInterval(task, guarded -> scheduler.scheduleAtFixedRate(guarded, start, period));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return atInterval(task, guarded -> scheduler.scheduleAtFixedRate(guarded, period));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return atInterval(task, guarded -> scheduler.scheduleWithFixedDelay(guarded, start, delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return atInterval(task, guarded -> scheduler.scheduleWithFixedDelay(guarded, delay));
  }

  private ScheduledFuture<?> atInterval(
      Runnable task, Function<Runnable, ScheduledFuture<?>> schedule) {
    Optional<Use> use = jobs.methodOf(task);
    return use.isEmpty() ? schedule.apply(task) : new IntervalTask(task, use.get()).begin(schedule);
  }

  /** A task with a fixed rate or delay, or one that fires only once. */
  private final class IntervalTask {

    private final Runnable task;
    private final IntervalGuard guard;
    private final AtomicBoolean isCatchUpQueued = new AtomicBoolean();
    private volatile @Nullable ScheduledFuture<?> firings;

    IntervalTask(Runnable task, Use use) {
      this.task = task;
      this.guard = jobs.interval(use, this::queueCatchUp);
    }

    ScheduledFuture<?> begin(Function<Runnable, ScheduledFuture<?>> schedule) {
      ScheduledFuture<?> scheduled = schedule.apply(new StandIn(task, this::fire));
      firings = scheduled;
      return scheduled;
    }

    private void fire() {
      if (guard.runs()) {
        task.run();
      }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The scheduler's error handler logs a failure.
    private void queueCatchUp() {
      ScheduledFuture<?> scheduled = firings;
      if (scheduled != null && !scheduled.isCancelled() && !isCatchUpQueued.getAndSet(true)) {
        try {
          scheduler.schedule(new StandIn(task, () -> catchUp(scheduled)), getClock().instant());
        } catch (RejectedExecutionException stopping) {
          isCatchUpQueued.set(false);
        }
      }
    }

    private void catchUp(ScheduledFuture<?> scheduled) {
      isCatchUpQueued.set(false);
      Instant next =
          scheduled.isDone()
              ? null
              : Instant.now().plusNanos(scheduled.getDelay(TimeUnit.NANOSECONDS));
      if (!scheduled.isCancelled() && guard.beginCatchUp(next)) {
        try {
          task.run();
        } finally {
          guard.endCatchUp();
        }
      }
    }
  }

  /** Runs in the place of a task, on the scheduler that {@code @Scheduled} names. */
  private record StandIn(Runnable task, Runnable work) implements SchedulingAwareRunnable {

    @Override
    public void run() {
      work.run();
    }

    @Override
    public @Nullable String getQualifier() {
      return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
    }

    @Override
    public String toString() {
      return task.toString();
    }
  }
}

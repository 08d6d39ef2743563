package io.election.spring;

import io.election.tasks.schedule.JobSchedule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/** Puts a {@link GuardedTask} around each task that may be a job. */
final class GuardingScheduler implements TaskScheduler {

  /** An interval like {@code Long.MAX_VALUE} is the usual way to ask for one run at each start. */
  private static final Duration NEVER = Duration.ofDays(36_500);

  private final TaskScheduler scheduler;
  private final ScheduledJobs jobs;
  private final Thread starting = Thread.currentThread();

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
    GuardedTask guarded = jobs.guard(task, scheduler);
    return guarded == null ? scheduler.schedule(jobs.watch(task), trigger) : guarded.begin(trigger);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    if (!Thread.currentThread().equals(starting) && TaskInspection.method(task).isEmpty()) {
      // A running application may schedule any number of single calls, which must leave no records.
      return scheduler.schedule(task, start);
    }
    return atInterval(task, start, NEVER, false, guarded -> scheduler.schedule(guarded, start));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return atInterval(
        task, start, period, false, run -> scheduler.scheduleAtFixedRate(run, start, period));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return atInterval(
        task, Instant.EPOCH, period, false, run -> scheduler.scheduleAtFixedRate(run, period));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return atInterval(
        task, start, delay, true, run -> scheduler.scheduleWithFixedDelay(run, start, delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return atInterval(
        task, Instant.EPOCH, delay, true, run -> scheduler.scheduleWithFixedDelay(run, delay));
  }

  private ScheduledFuture<?> atInterval(
      Runnable task,
      Instant start,
      Duration period,
      boolean countsFromEnd,
      Function<Runnable, ScheduledFuture<?>> timer) {
    GuardedTask guarded = jobs.guard(task, scheduler);
    if (guarded == null) {
      return timer.apply(jobs.watch(task));
    }
    guarded.plan(
        () -> {
          Duration wait = Duration.between(getClock().instant(), start);
          return period.compareTo(NEVER) >= 0 || wait.compareTo(NEVER) >= 0
              ? new JobSchedule.Local(true)
              : new JobSchedule.Interval(
                  period, countsFromEnd, wait.isNegative() ? Duration.ZERO : wait);
        });
    return guarded.cancellable(timer.apply(guarded));
  }
}

package io.election.spring.internal.jobs;

import io.election.tasks.schedule.JobSchedule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** Puts a {@link GuardedTask} around each task that may be a job. */
final class GuardingScheduler implements TaskScheduler {

  /** An interval like {@code Long.MAX_VALUE} is the usual way to ask for one run at each start. */
  private static final Duration NEVER = Duration.ofDays(36_500);

  /** The timer of a firing on demand is cancelled long before its second tick. */
  private static final Duration ONE_TICK = Duration.ofHours(1);

  /** One of the scheduler's methods for intervals. */
  private interface Timer {
    ScheduledFuture<?> start(Runnable task, Instant start, Duration period);
  }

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
    if (guarded != null) {
      return guarded.begin(trigger);
    } else if (trigger.getClass() != CronTrigger.class) {
      return scheduler.schedule(jobs.watch(task), trigger);
    }
    ScheduledMethodRunnable found = TaskInspection.method(task).orElseThrow();
    CronTrigger cron = (CronTrigger) trigger;
    CronFirings firings = new CronFirings(cron, jobs.cronTimer(found, cron));
    Runnable watched = jobs.watch(task);
    return scheduler.schedule(new ShownMethod(found, task, () -> firings.run(watched)), firings);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    if (!Thread.currentThread().equals(starting) && TaskInspection.method(task).isEmpty()) {
      // A running application may schedule any number of single calls, which must leave no records.
      return scheduler.schedule(task, start);
    }
    return atInterval(
        task, start, NEVER, false, (run, from, every) -> scheduler.schedule(run, from));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return atInterval(task, start, period, false, scheduler::scheduleAtFixedRate);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return atInterval(
        task,
        Instant.EPOCH,
        period,
        false,
        (run, from, every) -> scheduler.scheduleAtFixedRate(run, every));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return atInterval(task, start, delay, true, scheduler::scheduleWithFixedDelay);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return atInterval(
        task,
        Instant.EPOCH,
        delay,
        true,
        (run, from, every) -> scheduler.scheduleWithFixedDelay(run, every));
  }

  private ScheduledFuture<?> atInterval(
      Runnable task, Instant start, Duration period, boolean countsFromEnd, Timer timer) {
    GuardedTask guarded = jobs.guard(task, scheduler);
    if (guarded == null) {
      return timer.start(jobs.watch(task), start, period);
    }
    guarded.repeatBy(
        new TimerCalls(
            Duration.between(getClock().instant(), start),
            period,
            countsFromEnd,
            System.nanoTime()),
        run -> timer.start(run, getClock().instant(), Collections.max(List.of(period, ONE_TICK))));
    guarded.plan(
        () -> {
          Duration wait = Duration.between(getClock().instant(), start);
          return period.compareTo(NEVER) >= 0 || wait.compareTo(NEVER) >= 0
              ? new JobSchedule.Local(true)
              : new JobSchedule.Interval(
                  period, countsFromEnd, wait.isNegative() ? Duration.ZERO : wait);
        });
    return guarded.cancellable(timer.start(guarded, start, period));
  }
}

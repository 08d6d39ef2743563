package io.election.spring.internal.jobs;

import io.election.api.thread.CallScope;
import io.election.framework.jobs.CronTimer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Tells a cron task that is no job its due times, which Spring gives only to the trigger (rule
 * J27). Safe for use by any thread.
 */
final class CronFirings extends CronTrigger {

  /**
   * With virtual threads, the scheduler plans the next firing before it runs the present one.
   *
   * @param before the due time of the firing before, if there is one
   */
  private record Plan(GuardedTask.Planned next, Clock clock, @Nullable Instant before) {
    Instant presentDue() {
      return before != null && next.isAhead(clock) ? before : next.due();
    }
  }

  private final CronTrigger trigger;
  private final CronTimer timer;
  private volatile @Nullable Plan plan;

  /** The application's scheduler may look at the type and the expression of a trigger. */
  CronFirings(CronTrigger trigger, CronTimer timer) {
    super(trigger.getExpression());
    this.trigger = trigger;
    this.timer = timer;
  }

  @Override
  public @Nullable Instant nextExecution(TriggerContext context) {
    Instant due = trigger.nextExecution(context);
    if (due != null) {
      Clock clock = context.getClock();
      Duration delay = Duration.between(clock.instant(), due);
      Plan last = plan;
      plan =
          new Plan(
              new GuardedTask.Planned(due, System.nanoTime(), delay),
              clock,
              last == null ? null : last.next().due());
    }
    return due;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CronFirings same && trigger.equals(same.trigger);
  }

  @Override
  public int hashCode() {
    return trigger.hashCode();
  }

  void run(Runnable task) {
    Plan present = plan;
    try (CallScope _ = present == null ? null : timer.enter(present.presentDue())) {
      task.run();
    }
  }
}

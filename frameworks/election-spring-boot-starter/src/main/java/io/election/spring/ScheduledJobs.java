package io.election.spring;

import io.election.api.Election;
import io.election.framework.jobs.CronGuard;
import io.election.framework.jobs.IntervalGuard;
import io.election.framework.jobs.JobGuards;
import io.election.member.keys.Settings;
import io.election.spring.GuardedMethods.Use;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * Puts a {@link GuardingScheduler} in front of the application's scheduler, and makes its guards.
 * Spring asks it after the application's own configurers, which may choose another scheduler.
 */
final class ScheduledJobs implements SchedulingConfigurer, AutoCloseable {

  private final ScheduledMethods methods;
  private final LeaderOnlyAdvisor advisor;
  private final JobGuards guards;

  ScheduledJobs(
      ScheduledMethods methods,
      LeaderOnlyAdvisor advisor,
      RuntimeHolder holder,
      Settings settings) {
    this.methods = methods;
    this.advisor = advisor;
    this.guards =
        new JobGuards(settings, (job, missed) -> holder.metrics().showMissedFirings(job, missed));
  }

  @Override
  public void configureTasks(ScheduledTaskRegistrar registrar) {
    TaskScheduler scheduler = registrar.getScheduler();
    if (scheduler != null) {
      registrar.setTaskScheduler(new GuardingScheduler(scheduler, this));
      guards.start();
    }
  }

  Optional<Use> methodOf(Runnable task) {
    return methods.behind(task);
  }

  IntervalGuard interval(Use use, Runnable catchUp) {
    Election election = advisor.election(use);
    return guards.interval(false, () -> election, catchUp);
  }

  CronGuard cron(Use use, Supplier<@Nullable Instant> nextFiring) {
    Election election = advisor.election(use);
    String method = use.bean().getName() + "#" + use.method().getName();
    return guards.cron(method, () -> election, nextFiring);
  }

  @Override
  public void close() {
    guards.close();
  }
}

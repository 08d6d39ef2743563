package io.election.spring.internal.jobs;

import io.election.api.Election;
import io.election.framework.jobs.SchedulerHost;
import io.election.spring.internal.guard.LeaderOnlyAdvisor;
import io.election.spring.internal.guard.RunObservations;
import io.election.tasks.internal.calls.RunIdentity;
import io.election.tasks.schedule.JobSchedule;
import io.micrometer.observation.ObservationRegistry;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.scheduling.support.CronExpression;

/**
 * Runs jobs in code on the scheduler of {@code @Scheduled}, with its decorator and error handler.
 */
public final class SpringSchedulerHost implements SchedulerHost {

  static final String THREADS_KEY = "spring.task.scheduling.pool.size";

  private final ConfigurableListableBeanFactory beans;
  private volatile @Nullable TaskScheduler scheduler;
  private volatile Supplier<@Nullable ObservationRegistry> observations = () -> null;

  SpringSchedulerHost(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    RunObservations.initialize();
  }

  /** The usual name spares the start a search through all beans. */
  public static boolean isSchedulingOn(ListableBeanFactory beans) {
    return beans.containsBean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)
        || beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false).length
            > 0;
  }

  void use(TaskScheduler chosen, Supplier<@Nullable ObservationRegistry> registry) {
    observations = registry;
    scheduler = chosen;
  }

  @Override
  public Optional<String> threadsKey() {
    return Optional.of(THREADS_KEY);
  }

  @Override
  public String howToKeepAlive() {
    return "set spring.main.keep-alive=true";
  }

  @Override
  public JobSchedule.Cron cron(String expression, ZoneId zone) {
    return TaskInspection.cron(CronExpression.parse(expression), zone, Instant.MAX);
  }

  @Override
  public Future<?> submit(Runnable task) {
    TaskScheduler threads = Objects.requireNonNull(scheduler);
    // That time has passed on any clock that the scheduler may have.
    return threads.schedule(task, Instant.EPOCH);
  }

  @Override
  public Election election(String name) {
    return beans.getBean(LeaderOnlyAdvisor.class).election(name);
  }

  @Override
  public void observe(RunIdentity identity, Runnable run) {
    RunObservations.observe(observations.get(), identity, run);
  }

  @Override
  public boolean handlesFailures() {
    return !TaskInspection.onlyLogsFailures(Objects.requireNonNull(scheduler));
  }

  @Override
  public Optional<String> whyOff() {
    return isSchedulingOn(beans)
        ? Optional.empty()
        : Optional.of("scheduling is off; add @EnableScheduling");
  }
}

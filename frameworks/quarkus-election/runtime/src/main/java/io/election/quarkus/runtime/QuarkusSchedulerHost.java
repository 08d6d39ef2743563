package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.LeaderScheduler;
import io.election.engine.loop.Container;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.SchedulerHost;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ElectionBeans;
import io.election.tasks.internal.calls.RunIdentity;
import io.election.tasks.schedule.JobSchedule;
import io.quarkus.arc.DefaultBean;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.spi.JobInstrumenter;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Offers the {@link LeaderScheduler}, whose jobs run on the worker pool. It is no API. */
public class QuarkusSchedulerHost implements SchedulerHost {

  static final String THREADS_KEY = "quarkus.thread-pool.max-threads";

  private final Config config;
  private final SchedulerContext context;
  private final ElectionBeans beans;
  private final ScheduledExecutorService workers;
  private final Container container;
  private volatile Optional<JobInstrumenter> tracing = Optional.empty();

  // Guarded by this. An application that never asks for the scheduler has neither.
  private @Nullable JobGuards guards;
  private @Nullable CodeScheduler scheduler;
  private boolean hasStarted;

  QuarkusSchedulerHost(
      Config config,
      SchedulerContext context,
      ElectionBeans beans,
      ScheduledExecutorService workers,
      Container container) {
    this.config = config;
    this.context = context;
    this.beans = beans;
    this.workers = workers;
    this.container = container;
  }

  @Produces
  @DefaultBean
  @Singleton
  synchronized LeaderScheduler scheduler(
      Instance<Instruments.Factory> measures, Instance<JobInstrumenter> instrumenters) {
    tracing = JobSpans.instrumenter(config, instrumenters);
    Settings settings = KeyValues.unchecked(config);
    Instruments.Factory meters =
        measures.isResolvable() ? measures.get() : Instruments.Factory.NONE;
    guards = StartRefused.translate(() -> beans.jobs(settings, meters));
    CodeScheduler made = beans.scheduler(settings, guards, this);
    scheduler = made;
    startIfReady();
    return made;
  }

  /** After the application's observers have scheduled their jobs. */
  void checkJobs(
      @Observes @Priority(Interceptor.Priority.LIBRARY_AFTER - 1) StartupEvent startup,
      SchedulerUse use) {
    check(() -> beans.checkJobs(use.isInjected()));
  }

  /** Even a late observer of the application may migrate its database. */
  void checkJobStore(@Observes @Priority(Integer.MAX_VALUE - 1) StartupEvent startup) {
    check(beans::checkJobStore);
  }

  private void check(Runnable rule) {
    if (whyOff().isEmpty() && !beans.hasFakeScheduler()) {
      StartRefused.translate(
          () -> {
            rule.run();
            return true;
          });
    }
  }

  /** Last of all, so that no catch-up finds the application half started. */
  synchronized void start(
      @Observes @Priority(Integer.MAX_VALUE) StartupEvent startup,
      Instance<Instruments.Factory> measures,
      Instance<JobInstrumenter> instrumenters) {
    if (scheduler == null && beans.hasFakeScheduler()) {
      // The fake has replaced the producer, and passes its jobs on to this scheduler.
      scheduler(measures, instrumenters);
    }
    hasStarted = true;
    startIfReady();
  }

  private synchronized void startIfReady() {
    if (hasStarted && guards != null && scheduler != null && whyOff().isEmpty()) {
      guards.start();
      scheduler.start();
    }
  }

  synchronized void stop(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(ElectionBeans.END_OF_LOCKS + 1)
          ShutdownEvent shutdown) {
    if (scheduler != null) {
      scheduler.stop();
    }
  }

  @Override
  public Optional<String> threadsKey() {
    return Optional.of(THREADS_KEY);
  }

  @Override
  public JobSchedule.Cron cron(String expression, ZoneId zone) {
    return QuarkusSchedules.cron(expression, zone, context.getCronType(), Duration.ZERO);
  }

  @Override
  public Future<?> submit(Runnable task) {
    return workers.submit(() -> container.run(task));
  }

  @Override
  public void observe(RunIdentity identity, Runnable run) {
    tracing.ifPresentOrElse(spans -> JobSpans.run(spans, identity.job(), run), run);
  }

  @Override
  public Election election(String name) {
    return beans.electionInCode(name);
  }

  @Override
  public Optional<String> whyOff() {
    return config
        .getOptionalValue("quarkus.scheduler.enabled", Boolean.class)
        .filter(isOn -> !isOn)
        .map(off -> "quarkus.scheduler.enabled is false");
  }
}

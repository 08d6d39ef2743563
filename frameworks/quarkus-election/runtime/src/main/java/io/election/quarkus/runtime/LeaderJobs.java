package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.JobOptions;
import io.election.framework.calls.EarlyEnds;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.jobs.JobDeclaration;
import io.election.framework.jobs.JobGuards;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ElectionBeans;
import io.election.tasks.schedule.JobSpec;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.DelayedExecution;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.ScheduledJobPaused;
import io.quarkus.scheduler.ScheduledJobResumed;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SchedulerPaused;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.ScheduledMethod;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import io.quarkus.scheduler.spi.JobInstrumenter;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * The schedules of all {@code @LeaderOnly} methods. It exists only if the scheduler has asked for
 * {@link NotLeader}, and is no API.
 */
public class LeaderJobs {

  private final Config config;
  private final SchedulerContext context;
  private final ElectionBeans beans;
  private final JobGuards guards;
  private final Map<String, Election> known = new ConcurrentHashMap<>();

  /** By {@code class#method} and identity. Not changed after the constructor. */
  private final Map<String, LeaderJob> jobs = new HashMap<>();

  LeaderJobs(
      Config config,
      @Identifier(JobInvokers.CONTEXT) SchedulerContext context,
      ElectionUses uses,
      OwnSkipPredicates predicates,
      OverlappingSchedules overlapping,
      ElectionBeans beans,
      JobInvokers invokers,
      @Any Instance<Scheduler> schedulers,
      Instance<Instruments.Factory> measures,
      Instance<JobInstrumenter> tracing,
      Event<Object> events,
      ScheduledExecutorService executor,
      Vertx vertx) {
    this.config = config;
    this.context = context;
    this.beans = beans;
    Instruments.Factory meters =
        measures.isResolvable() ? measures.get() : Instruments.Factory.NONE;
    this.guards = StartRefused.translate(() -> beans.jobs(KeyValues.settings(config), meters));
    LeaderJob.Shared shared =
        new LeaderJob.Shared(
            guards,
            invokers,
            new ExecutionEvents(events),
            vertx,
            executor,
            JobSpans.instrumenter(config, tracing),
            config.getOptionalValue("quarkus.quartz.clustered", Boolean.class).orElse(false));
    RefusedMethods refusals = new RefusedMethods();
    for (ScheduledMethod method : context.getScheduledMethods()) {
      String description = method.getMethodDescription();
      List<String> own = predicates.byMethod().getOrDefault(description, List.of());
      String name = uses.ofScheduledMethods().getOrDefault(description, "");
      for (int index = 0; index < own.size(); index++) {
        Scheduled schedule = method.getSchedules().get(index);
        int number = index + 1;
        if (QuarkusSchedules.isOff(schedule)) {
          continue;
        }
        String id = identity(schedule, index, description);
        SkipPredicate unwanted = predicate(own.get(index));
        Method declared = declared(method);
        Supplier<LeaderJob> job =
            () ->
                new LeaderJob(
                    shared,
                    id,
                    schedule,
                    declaration(declared, name, number, schedule, overlapping),
                    JobDeclaration.retryDelay(declared.getAnnotation(JobOptions.class), this::key),
                    () -> election(name),
                    () -> scheduler(schedulers, schedule),
                    declared,
                    unwanted,
                    context.createInvoker(method.getInvokerClassName()));
        refusals.attempt(() -> jobs.put(description + " " + id, job.get()));
      }
    }
    StartRefused.throwAny(refusals);
  }

  private JobSpec declaration(
      Method method,
      String election,
      int number,
      Scheduled schedule,
      OverlappingSchedules overlapping) {
    JobSpec job =
        JobDeclaration.of(
            method.getDeclaringClass().getName() + "#" + method.getName(),
            beans.name(election),
            number == 1 ? "" : Integer.toString(number),
            QuarkusSchedules.read(schedule, context.getCronType()),
            method.getAnnotation(JobOptions.class),
            this::key);
    if (job.mayOverlap() && schedule.concurrentExecution() == ConcurrentExecution.SKIP) {
      throw new StartRefusedException(
          "@JobOptions on %s cannot be used: overlap contradicts concurrentExecution = SKIP",
          job.method());
    }
    if (overlapping.writtenIdentities().contains(schedule.identity())) {
      return job.withTimer(true, true);
    }
    Optional<String> why = EarlyEnds.whyRunsOverlap(method.getDeclaringClass(), method);
    if (!job.mayOverlap() && why.isPresent()) {
      throw new StartRefusedException(
          "job %s would overlap its next run: %s", job.method(), why.get());
    }
    return job;
  }

  private Optional<String> key(String name) {
    return config.getOptionalValue(name, String.class);
  }

  /** Quarkus refuses two scheduled methods of one name. */
  private static Method declared(ScheduledMethod scheduled) {
    return Stream.of(load(scheduled.getDeclaringClassName()).getDeclaredMethods())
        .filter(method -> method.getName().equals(scheduled.getMethodName()))
        .filter(method -> method.getAnnotationsByType(Scheduled.class).length > 0)
        .findFirst()
        .orElseThrow();
  }

  /** Avoids the composite scheduler, which throws if one of its parts has no job. */
  private Scheduler scheduler(Instance<Scheduler> all, Scheduled schedule) {
    return all.stream()
        .filter(each -> !each.implementation().equals(Scheduled.AUTO))
        .filter(each -> context.matchesImplementation(schedule, each.implementation()))
        .findFirst()
        .orElseGet(all::get);
  }

  /** The identity that the scheduler gives to the trigger of this schedule. */
  private static String identity(Scheduled schedule, int index, String method) {
    String given = SchedulerUtils.lookUpPropertyValue(schedule.identity());
    return given.isEmpty() ? (index + 1) + "_" + method : given;
  }

  private static SkipPredicate predicate(String className) {
    if (className.isEmpty()) {
      return firing -> false;
    }
    return SchedulerUtils.instantiateBeanOrClass(load(className).asSubclass(SkipPredicate.class));
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException("a scheduled method needs a missing class", missing);
    }
  }

  private Election election(String name) {
    return known.computeIfAbsent(name, beans::election);
  }

  /** Whether this firing of a {@code @LeaderOnly} method runs on this replica. */
  boolean runs(ScheduledExecution firing) {
    // The application may have named NotLeader itself, on a job that is not @LeaderOnly.
    return job(firing).map(job -> job.runs(firing)).orElseGet(() -> election("").isLeader());
  }

  private Optional<LeaderJob> job(ScheduledExecution firing) {
    return job(firing.getTrigger());
  }

  private Optional<LeaderJob> job(Trigger trigger) {
    return Optional.ofNullable(jobs.get(trigger.getMethodDescription() + " " + trigger.getId()));
  }

  void delayed(@Observes(notifyObserver = Reception.IF_EXISTS) DelayedExecution event) {
    job(event.getExecution()).ifPresent(job -> job.delay(event.getDelay()));
  }

  void paused(@Observes(notifyObserver = Reception.IF_EXISTS) SchedulerPaused event) {
    jobs.values().forEach(job -> job.wasSchedulerPaused = true);
  }

  void jobPaused(@Observes(notifyObserver = Reception.IF_EXISTS) ScheduledJobPaused event) {
    job(event.getTrigger()).ifPresent(job -> job.isPausedAlone = true);
  }

  void jobResumed(@Observes(notifyObserver = Reception.IF_EXISTS) ScheduledJobResumed event) {
    job(event.getTrigger()).ifPresent(job -> job.isPausedAlone = false);
  }

  /** Last of all, so that no catch-up finds the application half started. */
  void start(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(Integer.MAX_VALUE)
          StartupEvent startup) {
    guards.start();
  }

  /** A lock respects the runs of its jobs to the last. */
  void stop(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(ElectionBeans.END_OF_LOCKS + 1)
          ShutdownEvent shutdown) {
    guards.close();
  }
}

package io.election.quarkus.runtime;

import io.election.api.DurationFormat;
import io.election.api.Election;
import io.election.quarkus.KeyValues;
import io.election.quarkus.metrics.Measures;
import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.IntervalJob;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.ScheduledMethod;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.StatusEmitterInvoker;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import io.smallrye.config.SmallRyeConfig;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * The schedules of all {@code @LeaderOnly} methods. It exists only if the scheduler has asked for
 * {@link NotLeader}, and is no API.
 */
public class LeaderJobs {

  /** The scheduler checks its triggers as often. */
  private static final long LOOK_MILLIS = 1_000;

  private final Instance<Election> elections;
  private final Instance<Scheduler> scheduler;
  private final Vertx vertx;
  private final Map<String, Election> known = new ConcurrentHashMap<>();

  /** By {@code class#method}, and there by identity. Not changed after the constructor. */
  private final Map<String, Map<String, LeaderJob>> jobs = new LinkedHashMap<>();

  /** By the name of their election. Not changed after the constructor. */
  private final Map<String, List<LeaderJob>> byElection = new LinkedHashMap<>();

  private volatile @Nullable Long timer;

  LeaderJobs(
      Config config,
      SchedulerContext context,
      ElectionUses uses,
      OwnSkipPredicates predicates,
      @Any Instance<Election> elections,
      Instance<Scheduler> scheduler,
      Instance<Measures.Factory> measures,
      Event<SuccessfulExecution> successes,
      Event<FailedExecution> failures,
      Vertx vertx) {
    this.elections = elections;
    this.scheduler = scheduler;
    this.vertx = vertx;
    Duration maxSkew =
        KeyValues.value(
            KeyValues.keys(config.unwrap(SmallRyeConfig.class)).schedule().maxClockSkew(),
            DurationFormat::parse);
    for (ScheduledMethod method : context.getScheduledMethods()) {
      String description = method.getMethodDescription();
      List<String> own = predicates.byMethod().getOrDefault(description, List.of());
      String name = uses.ofScheduledMethods().getOrDefault(description, "");
      Supplier<Election> election = () -> election(name);
      List<CronJob> cronJobs = new ArrayList<>();
      for (int index = 0; index < own.size(); index++) {
        Scheduled schedule = method.getSchedules().get(index);
        String id = identity(schedule, index, description);
        SkipPredicate unwanted = predicate(own.get(index));
        LeaderJob job;
        if (schedule.cron().isEmpty()) {
          job =
              new LeaderIntervalJob(
                  new IntervalJob(schedule.concurrentExecution() == ConcurrentExecution.PROCEED),
                  election,
                  scheduler::get,
                  unwanted,
                  new StatusEmitterInvoker(
                      context.createInvoker(method.getInvokerClassName()), successes, failures),
                  vertx);
        } else {
          CronJob cron = new CronJob(TimeUnit.NANOSECONDS.convert(maxSkew), System.nanoTime());
          cronJobs.add(cron);
          job = new LeaderCronJob(description, cron, election, () -> trigger(id), unwanted);
        }
        jobs.computeIfAbsent(description, first -> new LinkedHashMap<>()).put(id, job);
        byElection.computeIfAbsent(name, first -> new ArrayList<>()).add(job);
      }
      if (!cronJobs.isEmpty() && measures.isResolvable()) {
        measures
            .get()
            .showMissedFirings(
                description, () -> cronJobs.stream().mapToLong(CronJob::missed).sum());
      }
    }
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
    try {
      return SchedulerUtils.instantiateBeanOrClass(
          Class.forName(className, true, Thread.currentThread().getContextClassLoader())
              .asSubclass(SkipPredicate.class));
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException("skipExecutionIf names a missing class", missing);
    }
  }

  private @Nullable Trigger trigger(String id) {
    return scheduler.get().getScheduledJob(id);
  }

  private Election election(String name) {
    return known.computeIfAbsent(
        name,
        first ->
            elections
                .select(name.isEmpty() ? Default.Literal.INSTANCE : NamedLiteral.of(name))
                .get());
  }

  /** Whether this firing of a {@code @LeaderOnly} method runs on this replica. */
  boolean runs(ScheduledExecution firing) {
    Trigger trigger = firing.getTrigger();
    Map<String, LeaderJob> ofMethod = jobs.getOrDefault(trigger.getMethodDescription(), Map.of());
    LeaderJob job = ofMethod.get(trigger.getId());
    if (job == null) {
      // The application has named NotLeader itself, on a job that is not @LeaderOnly.
      return election("").isLeader();
    }
    return job.runs(firing);
  }

  /** Last of all, so that no catch-up finds the application half started. */
  void start(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(Integer.MAX_VALUE)
          StartupEvent startup) {
    timer = vertx.setPeriodic(LOOK_MILLIS, id -> byElection.keySet().forEach(this::look));
    for (String name : byElection.keySet()) {
      election(name).subscribe(event -> look(name));
    }
  }

  private void look(String name) {
    if (timer != null) {
      Objects.requireNonNull(byElection.get(name)).forEach(LeaderJob::look);
    }
  }

  void stop(@Observes(notifyObserver = Reception.IF_EXISTS) ShutdownEvent shutdown) {
    Long running = timer;
    timer = null;
    if (running != null) {
      vertx.cancelTimer(running);
    }
  }
}

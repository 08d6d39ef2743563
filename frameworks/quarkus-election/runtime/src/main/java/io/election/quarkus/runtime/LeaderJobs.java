package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.framework.jobs.CronGuard;
import io.election.framework.jobs.JobGuards;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ElectionBeans;
import io.election.quarkus.metrics.Measures;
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
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Instance;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * The schedules of all {@code @LeaderOnly} methods. It exists only if the scheduler has asked for
 * {@link NotLeader}, and is no API.
 */
public class LeaderJobs {

  private final ElectionBeans beans;
  private final Instance<Scheduler> scheduler;
  private final JobGuards guards;
  private final Map<String, Election> known = new ConcurrentHashMap<>();

  /**
   * Decides whether a firing runs: by {@code class#method}, and there by identity. Not changed
   * after the constructor.
   */
  private final Map<String, Map<String, Predicate<ScheduledExecution>>> jobs =
      new LinkedHashMap<>();

  LeaderJobs(
      Config config,
      SchedulerContext context,
      ElectionUses uses,
      OwnSkipPredicates predicates,
      ElectionBeans beans,
      Instance<Scheduler> scheduler,
      Instance<Measures.Factory> measures,
      Event<SuccessfulExecution> successes,
      Event<FailedExecution> failures,
      Vertx vertx) {
    this.beans = beans;
    this.scheduler = scheduler;
    Measures.Factory meters = measures.isResolvable() ? measures.get() : Measures.Factory.NONE;
    this.guards =
        StartRefused.translate(
            () -> new JobGuards(KeyValues.settings(config), meters::showMissedFirings));
    for (ScheduledMethod method : context.getScheduledMethods()) {
      String description = method.getMethodDescription();
      List<String> own = predicates.byMethod().getOrDefault(description, List.of());
      String name = uses.ofScheduledMethods().getOrDefault(description, "");
      Supplier<Election> election = () -> election(name);
      for (int index = 0; index < own.size(); index++) {
        Scheduled schedule = method.getSchedules().get(index);
        String id = identity(schedule, index, description);
        SkipPredicate unwanted = predicate(own.get(index));
        Predicate<ScheduledExecution> job;
        if (schedule.cron().isEmpty()) {
          job =
              new LeaderIntervalJob(
                      guards,
                      schedule.concurrentExecution() == ConcurrentExecution.PROCEED,
                      election,
                      scheduler::get,
                      unwanted,
                      new StatusEmitterInvoker(
                          context.createInvoker(method.getInvokerClassName()), successes, failures),
                      vertx)
                  ::runs;
        } else {
          CronGuard cron = guards.cron(description, election, () -> nextFiring(id));
          job = firing -> !unwanted.test(firing) && cron.runs(firing.getScheduledFireTime());
        }
        jobs.computeIfAbsent(description, first -> new LinkedHashMap<>()).put(id, job);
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

  private @Nullable Instant nextFiring(String id) {
    Trigger trigger = scheduler.get().getScheduledJob(id);
    return trigger == null ? null : trigger.getNextFireTime();
  }

  private Election election(String name) {
    return known.computeIfAbsent(name, beans::election);
  }

  /** Whether this firing of a {@code @LeaderOnly} method runs on this replica. */
  boolean runs(ScheduledExecution firing) {
    Trigger trigger = firing.getTrigger();
    Predicate<ScheduledExecution> job =
        jobs.getOrDefault(trigger.getMethodDescription(), Map.of()).get(trigger.getId());
    if (job == null) {
      // The application has named NotLeader itself, on a job that is not @LeaderOnly.
      return election("").isLeader();
    }
    return job.test(firing);
  }

  /** Last of all, so that no catch-up finds the application half started. */
  void start(
      @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(Integer.MAX_VALUE)
          StartupEvent startup) {
    guards.start();
  }

  void stop(@Observes(notifyObserver = Reception.IF_EXISTS) ShutdownEvent shutdown) {
    guards.close();
  }
}

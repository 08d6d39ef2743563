package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.LeaderOnly.OnFollower;
import io.election.framework.calls.LeaderOnlyMethod;
import io.election.framework.jobs.Firing;
import io.election.framework.jobs.JobDeclaration;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.JobTimer;
import io.election.framework.jobs.ScheduledJob;
import io.election.quarkus.QuarkusRules;
import io.election.quarkus.QueuedJbossLogger;
import io.quarkus.scheduler.DelayedExecution;
import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.scheduler.common.runtime.DelayedExecutionInvoker;
import io.quarkus.scheduler.common.runtime.InstrumentedInvoker;
import io.quarkus.scheduler.common.runtime.OffloadingInvoker;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.SkipPredicateInvoker;
import io.quarkus.scheduler.common.runtime.StatusEmitterInvoker;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import io.quarkus.scheduler.spi.JobInstrumenter;
import io.vertx.core.Vertx;
import jakarta.enterprise.event.Event;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects one schedule to its {@link ScheduledJob}. The scheduler has no way to fire a job now, so
 * a firing on demand goes through the scheduler's own invokers: it gets the same delay, kind of
 * thread, span, request context and events as any other.
 */
final class LeaderJob implements JobTimer {

  /** The beans that all jobs share. */
  record Shared(
      JobGuards guards,
      JobInvokers invokers,
      Event<Object> events,
      Vertx vertx,
      ScheduledExecutorService executor,
      Optional<JobInstrumenter> tracing) {}

  private final Shared shared;
  private final String id;
  private final Scheduled schedule;
  private final Supplier<Scheduler> scheduler;
  private final Supplier<LeaderOnlyMethod> guard;
  private final SkipPredicate unwanted;
  private final ScheduledInvoker method;
  private final ScheduledJob job;
  private volatile long delayedUntilNanos = System.nanoTime();

  /** Tells a paused scheduler from a halted one, whose firings stay owed until it is resumed. */
  volatile boolean wasSchedulerPaused;

  LeaderJob(
      Shared shared,
      String id,
      Scheduled schedule,
      JobDeclaration declaration,
      Supplier<Election> election,
      Supplier<Scheduler> scheduler,
      Method declared,
      SkipPredicate unwanted,
      ScheduledInvoker method) {
    this.shared = shared;
    this.id = id;
    this.schedule = schedule;
    this.scheduler = scheduler;
    this.guard =
        () ->
            new LeaderOnlyMethod(
                declared,
                OnFollower.SKIP,
                declaration.election(),
                election.get(),
                QuarkusRules.LEADER_ONLY);
    this.unwanted = unwanted;
    this.method = method;
    this.job = shared.guards().job(declaration, election, this);
    if (!schedule.cron().isEmpty()) {
      delay(QuarkusSchedules.initialDelay(schedule).toMillis());
    }
  }

  /** Decides about a firing of the scheduler, on the thread that would run it. */
  boolean runs(ScheduledExecution execution) {
    Instant due = execution.getScheduledFireTime();
    if (unwanted.test(execution)) {
      job.skip(due);
      return false;
    }
    return job.fire(due, null).filter(firing -> claim(firing, execution)).isPresent();
  }

  private boolean claim(Firing firing, ScheduledExecution execution) {
    return shared
        .invokers()
        .pass(
            execution,
            method.isBlocking()
                ? CompletableFuture.completedFuture(firing.awaitClaim(guard.get()))
                : firing.claim(guard.get()));
  }

  /** No firing on demand overtakes a delay of the scheduler. */
  void delay(long millis) {
    delayedUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Override
  public @Nullable Instant nextFiring() {
    // Rule J1 leaves its catch-up owed while a firing is due, so it outlasts a pause.
    return isPaused() ? Instant.EPOCH : scheduler.get().getScheduledJob(id).getNextFireTime();
  }

  private boolean isPaused() {
    return !scheduler.get().isRunning() || scheduler.get().isPaused(id);
  }

  @Override
  public boolean overlaps() {
    return schedule.concurrentExecution() == Scheduled.ConcurrentExecution.PROCEED;
  }

  @Override
  public void demandFiring() {
    if (System.nanoTime() - delayedUntilNanos >= 0) {
      // Quartz may ask its database whether the job is paused.
      shared.executor().execute(this::dispatch);
    }
  }

  private void dispatch() {
    try {
      if (!isPaused()) {
        ScheduledInvoker invoker =
            new OffloadingInvoker(
                new JobInvokers.Around(method, this::fireOnDemand), shared.vertx());
        long maxDelay = SchedulerUtils.parseExecutionMaxDelayAsMillis(schedule).orElse(0);
        if (maxDelay > 0) {
          invoker =
              new DelayedExecutionInvoker(
                  invoker, maxDelay, shared.executor(), event(DelayedExecution.class));
        }
        invoker.invoke(
            new DueExecution(scheduler.get().getScheduledJob(id), Instant.now(), Instant.now()));
      } else if (!schedule.cron().isEmpty()
          && (wasSchedulerPaused || scheduler.get().isPaused(id))) {
        // An interval stays owed, since the scheduler itself would fire it when it is resumed.
        job.fireOnDemand().ifPresent(Firing::skip);
      }
    } catch (Exception failure) {
      report(failure);
    }
  }

  /** Decides on the job's thread, since leadership may end on the way there. */
  private CompletionStage<Void> fireOnDemand(ScheduledExecution demand) throws Exception {
    Firing firing = job.fireOnDemand().orElse(null);
    if (firing == null) {
      return CompletableFuture.completedStage(null);
    }
    ScheduledInvoker invoker =
        new SkipPredicateInvoker(
            new StatusEmitterInvoker(
                method, event(SuccessfulExecution.class), event(FailedExecution.class)),
            execution -> !runsOnDemand(firing, execution),
            event(SkippedExecution.class));
    if (shared.tracing().isPresent()) {
      invoker = new InstrumentedInvoker(invoker, shared.tracing().get());
    }
    return invoker.invoke(new DueExecution(demand.getTrigger(), Instant.now(), firing.due()));
  }

  private boolean runsOnDemand(Firing firing, ScheduledExecution execution) {
    try {
      if (!unwanted.test(execution)) {
        return claim(firing, execution);
      }
      firing.skip();
    } catch (RuntimeException failure) {
      firing.drop();
      report(failure);
    }
    return false;
  }

  private <T> Event<T> event(Class<T> type) {
    return shared.events().select(type);
  }

  private void report(Exception failure) {
    new QueuedJbossLogger().errorf(failure, "a run of %s could not be started", id);
  }
}

package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.jobs.JobGuards;
import io.election.tasks.internal.Firing;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobSpec;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.common.runtime.OffloadingInvoker;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import io.quarkus.scheduler.spi.JobInstrumenter;
import io.vertx.core.Vertx;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects one schedule to its {@link ScheduledJob}. The scheduler has no way to fire a job now, so
 * this class gives a firing on demand the same delay, kind of thread, span, request context and
 * events as any other. Of the scheduler's internal invokers it uses only the one that chooses the
 * thread, since no API does that.
 */
final class LeaderJob implements JobTimer {

  /** The beans that all jobs share. */
  record Shared(
      JobGuards guards,
      JobInvokers invokers,
      ExecutionEvents events,
      Vertx vertx,
      ScheduledExecutorService executor,
      Optional<JobInstrumenter> tracing,
      boolean isClustered) {}

  private final Shared shared;
  private final String id;
  private final Scheduled schedule;
  private final Supplier<Scheduler> scheduler;
  private final Method declared;
  private final SkipPredicate unwanted;
  private final ScheduledInvoker method;
  private final ScheduledJob job;
  private volatile long delayedUntilNanos = System.nanoTime();

  /** The call that the scheduler's own timer has begun last. */
  private volatile @Nullable GuardedCall timersCall;

  /** Tells a paused scheduler from a halted one, whose firings stay owed until it is resumed. */
  volatile boolean wasSchedulerPaused;

  /** Follows the scheduler's events, since Quartz may ask its database for a pause. */
  volatile boolean isPausedAlone;

  /** Whether the last demand found the whole scheduler paused or halted. */
  private volatile boolean isSchedulerOff;

  LeaderJob(
      Shared shared,
      String id,
      Scheduled schedule,
      JobSpec declaration,
      Duration retryDelay,
      Supplier<Election> election,
      Supplier<Scheduler> scheduler,
      Method declared,
      SkipPredicate unwanted,
      ScheduledInvoker method) {
    this.shared = shared;
    this.id = id;
    this.schedule = schedule;
    this.scheduler = scheduler;
    this.declared = declared;
    this.unwanted = unwanted;
    this.method = method;
    this.job = shared.guards().job(declaration, retryDelay, election, this);
    if (!schedule.cron().isEmpty()) {
      delay(QuarkusSchedules.initialDelay(schedule).toMillis());
    }
  }

  /** Decides about a firing of the scheduler, on the thread that would run it. */
  boolean runs(ScheduledExecution execution) {
    isSchedulerOff = false;
    Instant due = execution.getScheduledFireTime();
    if (unwanted.test(execution)) {
      job.skip(due);
      return false;
    }
    Firing firing = job.fire(due, null).orElse(null);
    if (firing == null) {
      return false;
    }
    GuardedCall earlier = timersCall;
    if (!overlaps() && earlier != null && earlier.job().isPresent() && !earlier.hasEnded()) {
      // The record admits the firing, so the earlier run was abandoned, but SKIP still waits for
      // it.
      invoke(execution, claim(firing));
      return false;
    }
    boolean hasNoRecord = job.record().isEmpty();
    CompletableFuture<Optional<GuardedCall>> claim = claim(firing);
    if (hasNoRecord && !claim.isDone()) {
      // A new record may not owe this firing, and the scheduler would log that as an error.
      invoke(execution, claim);
      return false;
    }
    return shared
        .invokers()
        .pass(
            execution,
            claim.whenComplete((call, failure) -> call.ifPresent(begun -> timersCall = begun)),
            job::reportFailedStart);
  }

  private CompletableFuture<Optional<GuardedCall>> claim(Firing firing) {
    String description = LeaderOnlyRules.describe(declared.getDeclaringClass(), declared);
    return method.isBlocking()
        ? CompletableFuture.completedFuture(firing.awaitClaim(description))
        : firing.claim(description);
  }

  @Override
  public Optional<String> threadsKey() {
    return Optional.of(QuarkusSchedulerHost.THREADS_KEY);
  }

  @Override
  public Optional<String> obstacle() {
    if (isPausedAlone) {
      return Optional.of("Scheduler.pause holds it on this replica; it runs when it is resumed");
    }
    return isSchedulerOff
        ? Optional.of("the Quarkus scheduler of this replica is paused or halted")
        : Optional.empty();
  }

  @Override
  public Object method() {
    return declared;
  }

  @Override
  public boolean isClustered() {
    return shared.isClustered() && !schedule.executeWith().equals(Scheduled.SIMPLE);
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

  @SuppressWarnings("FutureReturnValueIgnored") // The task reports its failures.
  private void dispatch() {
    try {
      isSchedulerOff = !scheduler.get().isRunning();
      if (!isPaused()) {
        ScheduledExecution demand =
            new DueExecution(scheduler.get().getScheduledJob(id), Instant.now(), Instant.now());
        long maxDelay = SchedulerUtils.parseExecutionMaxDelayAsMillis(schedule).orElse(0);
        if (maxDelay > 0) {
          long delay = ThreadLocalRandom.current().nextLong(maxDelay);
          shared.events().delayed(demand, delay);
          shared.executor().schedule(() -> offload(demand), delay, TimeUnit.MILLISECONDS);
        } else {
          offload(demand);
        }
      } else if (!schedule.cron().isEmpty()
          && (wasSchedulerPaused || scheduler.get().isPaused(id))) {
        // An interval stays owed, since the scheduler itself would fire it when it is resumed.
        job.fireOnDemand().ifPresent(Firing::skip);
      }
    } catch (RuntimeException | Error failure) {
      job.reportFailedStart(failure);
    }
  }

  private void offload(ScheduledExecution demand) {
    try {
      new OffloadingInvoker(new JobInvokers.Around(method, this::fireOnDemand), shared.vertx())
          .invoke(demand)
          .whenComplete(this::reportAny);
    } catch (Exception | Error failure) {
      job.reportFailedStart(failure);
    }
  }

  /** Decides on the job's thread, since leadership may end on the way there. */
  private CompletionStage<Void> fireOnDemand(ScheduledExecution demand) {
    job.fireOnDemand()
        .ifPresent(
            firing -> {
              var fired = new DueExecution(demand.getTrigger(), Instant.now(), firing.due());
              invoke(fired, claimOnDemand(firing, fired));
            });
    return CompletableFuture.completedStage(null);
  }

  private CompletableFuture<Optional<GuardedCall>> claimOnDemand(
      Firing firing, ScheduledExecution execution) {
    try {
      if (!unwanted.test(execution)) {
        return claim(firing);
      }
      firing.skip();
    } catch (RuntimeException | Error failure) {
      firing.drop();
      job.reportFailedStart(failure);
    }
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /**
   * Runs the method with its events and its span, apart from the scheduler's timer. It waits for
   * the claim first, so that a refused firing is skipped and does not fail.
   */
  private void invoke(ScheduledExecution fired, CompletableFuture<Optional<GuardedCall>> claim) {
    JobInvokers.afterClaim(
            claim,
            call -> {
              if (shared.invokers().pass(fired, claim, job::reportFailedStart)) {
                JobSpans.begin(shared.tracing(), id, () -> shared.events().around(method, fired));
              } else {
                shared.events().skipped(fired);
              }
              // The events report the end of the method.
              return CompletableFuture.completedStage(null);
            })
        .whenComplete(this::reportAny);
  }

  private void reportAny(@Nullable Void nothing, @Nullable Throwable failure) {
    if (failure != null) {
      job.reportFailedStart(failure);
    }
  }
}

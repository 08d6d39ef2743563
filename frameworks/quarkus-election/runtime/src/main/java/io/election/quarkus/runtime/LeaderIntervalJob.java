package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.framework.jobs.IntervalGuard;
import io.election.framework.jobs.JobGuards;
import io.election.quarkus.QueuedJbossLogger;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.OffloadingInvoker;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Connects an {@link IntervalGuard} to the scheduler (rule J1). The scheduler has no way to fire a
 * job now, so a catch-up goes through the scheduler's own invokers: it gets the same kind of
 * thread, the request context and the events of any other run.
 */
final class LeaderIntervalJob {

  private static final Logger LOG = new QueuedJbossLogger();

  private final IntervalGuard guard;
  private final Supplier<Scheduler> scheduler;
  private final SkipPredicate unwanted;
  private final ScheduledInvoker method;
  private final ScheduledInvoker catchUp;
  private volatile @Nullable ScheduledExecution latest;

  LeaderIntervalJob(
      JobGuards guards,
      boolean mayOverlap,
      Supplier<Election> election,
      Supplier<Scheduler> scheduler,
      SkipPredicate unwanted,
      ScheduledInvoker method,
      Vertx vertx) {
    this.scheduler = scheduler;
    this.unwanted = unwanted;
    this.method = method;
    this.catchUp = new OffloadingInvoker(new CatchUp(), vertx);
    this.guard = guards.interval(mayOverlap, election, this::catchUp);
  }

  boolean runs(ScheduledExecution firing) {
    latest = firing;
    boolean runs = guard.runs();
    return !unwanted.test(firing) && runs;
  }

  private void catchUp() {
    ScheduledExecution skipped = Objects.requireNonNull(latest);
    String id = skipped.getTrigger().getId();
    if (scheduler.get().isRunning() && !scheduler.get().isPaused(id)) {
      try {
        catchUp.invoke(new Late(skipped, Instant.now()));
      } catch (Exception failure) {
        LOG.errorf(failure, "the skipped first run of %s could not be started", id);
      }
    }
  }

  /** Decides on the job's thread, since leadership may end on the way there. */
  private final class CatchUp implements ScheduledInvoker {

    @Override
    public CompletionStage<Void> invoke(ScheduledExecution firing) {
      if (!guard.beginCatchUp(firing.getTrigger().getNextFireTime())) {
        return CompletableFuture.completedStage(null);
      }
      return begin(firing).whenComplete((ended, failure) -> guard.endCatchUp());
    }

    private CompletionStage<Void> begin(ScheduledExecution firing) {
      String name = firing.getTrigger().getMethodDescription();
      try {
        if (unwanted.test(firing)) {
          return CompletableFuture.completedStage(null);
        }
        LOG.debugf("%s runs now, since its first firing came before this replica led", name);
        return method.invoke(firing);
      } catch (Exception failure) {
        LOG.errorf(failure, "the skipped first run of %s could not be started", name);
        return CompletableFuture.failedStage(failure);
      }
    }

    @Override
    public boolean isBlocking() {
      return method.isBlocking();
    }

    @Override
    public boolean isRunningOnVirtualThread() {
      return method.isRunningOnVirtualThread();
    }
  }

  private record Late(ScheduledExecution skipped, Instant firedAt) implements ScheduledExecution {

    @Override
    public Trigger getTrigger() {
      return skipped.getTrigger();
    }

    @Override
    public Instant getFireTime() {
      return firedAt;
    }

    @Override
    public Instant getScheduledFireTime() {
      return skipped.getScheduledFireTime();
    }
  }
}

package io.election.framework.jobs;

import io.election.tasks.internal.Firing;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCall.Work;
import io.election.tasks.internal.calls.RunIdentity;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The timer and the task of one job that is scheduled in code. Safe for use by any thread. */
final class CodeJob implements JobTimer {

  /** A schedule that is read again and again. */
  record Source(Supplier<JobSchedule> schedule, Duration refresh) {}

  private final CodeScheduler scheduler;
  private final JobDispatcher steps;
  private final String id;
  private final Duration retryDelay;
  private final Runnable task;
  private final String owner;
  private final @Nullable Source source;
  private final JobDispatcher.Step onTime = () -> claim(fire());
  private final JobDispatcher.Step onDemand =
      () -> claim(declared().flatMap(ScheduledJob::fireOnDemand));
  private final JobDispatcher.Step onRefresh = this::refresh;

  private volatile JobSpec spec;
  private volatile @Nullable Instant next;
  private volatile Duration period = JobDispatcher.LONGEST;
  private volatile CodeScheduler.@Nullable Entered entered;
  private volatile boolean isSourceFailing;

  // Guarded by this.
  private @Nullable ScheduledJob job;
  private long nextNanos;
  private boolean isCancelled;

  CodeJob(
      CodeScheduler scheduler,
      JobSpec spec,
      Duration retryDelay,
      Runnable task,
      String owner,
      @Nullable Source source) {
    this.scheduler = scheduler;
    this.steps = scheduler.dispatcher;
    this.id = spec.method();
    this.spec = spec;
    this.retryDelay = retryDelay;
    this.task = task;
    this.owner = owner;
    this.source = source;
  }

  JobSpec spec() {
    return spec;
  }

  String election() {
    return spec.election();
  }

  /** Declares the job. It may be repeated. */
  void start() {
    // Not under the lock: the framework may take its own locks to find the election.
    entered = scheduler.enter(spec.election());
    synchronized (this) {
      if (job == null && !isCancelled) {
        scheduler.cancelled.remove(spec);
        declare();
        planRefresh();
      }
    }
  }

  private synchronized void declare() {
    Instant now = scheduler.platform.wall();
    // J7: an outage may keep every leader from creating the record before the first firing.
    JobSpec owing =
        spec.schedule() instanceof JobSchedule.Cron cron
            ? spec.withSchedule(
                new JobSchedule.Cron(cron.text(), cron.next(), now, cron.maxDelay()))
            : spec;
    job = scheduler.guards.job(owing, retryDelay, Objects.requireNonNull(entered)::election, this);
    plan(spec.schedule().countsFromStart() ? now : spec.schedule().after(now));
  }

  private synchronized Optional<ScheduledJob> declared() {
    return Optional.ofNullable(job);
  }

  private synchronized void plan(@Nullable Instant due) {
    steps.cancel(onTime);
    next = due;
    if (due != null && job != null) {
      Duration delay = Duration.between(scheduler.platform.wall(), due);
      nextNanos = scheduler.platform.nanos() + TimeUnit.NANOSECONDS.convert(delay);
      Instant following = spec.schedule().after(due);
      period = following == null ? JobDispatcher.LONGEST : Duration.between(due, following);
      steps.plan(onTime, delay, period);
    }
  }

  private synchronized Optional<Firing> fire() {
    ScheduledJob fired = job;
    Instant due = next;
    long lateNanos = scheduler.platform.nanos() - nextNanos;
    // The schedule may have changed since this step was taken.
    if (fired == null || due == null || lateNanos < 0) {
      return Optional.empty();
    }
    Instant now = scheduler.platform.wall();
    if (spec.schedule() instanceof JobSchedule.Interval interval) {
      plan(now.plus(interval.period()).minusNanos(lateNanos % interval.period().toNanos()));
      return fired.fire(now, null);
    }
    plan(spec.schedule().after(now.isAfter(due) ? now : due));
    return fired.fire(due, null);
  }

  private @Nullable Runnable claim(Optional<Firing> firing) {
    GuardedCall call = firing.flatMap(owed -> owed.awaitClaim("the job " + id)).orElse(null);
    return call == null ? null : () -> run(call);
  }

  private void run(GuardedCall call) {
    // Without a record, nothing else keeps two runs apart.
    boolean excludes = call.job().isEmpty() && !spec.mayOverlap();
    if (!call.leads() || (excludes && !scheduler.unrecordedRuns.add(id))) {
      call.end();
      return;
    }
    call.forbidInnerSkips();
    RunIdentity identity = call.identity().orElseThrow();
    try {
      call.endAfter(Work.of(() -> runTask(call, identity, excludes)), false);
    } catch (Throwable failure) {
      if (scheduler.host.handlesFailures()) {
        throw failure;
      }
    } finally {
      if (spec.schedule() instanceof JobSchedule.Interval interval && interval.countsFromEnd()) {
        plan(scheduler.platform.wall().plus(interval.period()));
      }
    }
  }

  /** Logs a failure before the call ends, since a stop waits only for the call. */
  private void runTask(GuardedCall call, RunIdentity identity, boolean excludes) {
    try {
      scheduler.host.observe(identity, () -> call.proceed(Work.of(task)));
    } catch (Throwable failure) {
      // A handler decides about the stack trace, but cannot know the job.
      boolean isHandled = scheduler.host.handlesFailures();
      scheduler.platform.log(
          isHandled ? Level.WARNING : Level.ERROR, identity.failed(), isHandled ? null : failure);
      throw failure;
    } finally {
      if (excludes) {
        scheduler.unrecordedRuns.remove(id);
      }
    }
  }

  private synchronized void planRefresh() {
    if (source != null && !isCancelled) {
      steps.plan(onRefresh, source.refresh());
    }
  }

  private @Nullable Runnable refresh() {
    try {
      follow(Objects.requireNonNull(source).schedule().get());
      isSourceFailing = false;
    } catch (Exception failure) {
      if (!isSourceFailing) {
        scheduler.platform.log(
            Level.WARNING,
            "job "
                + id
                + " keeps its schedule '"
                + spec.schedule().text()
                + "', since the present one cannot be read: "
                + failure,
            null);
      }
      isSourceFailing = true;
    } finally {
      planRefresh();
    }
    return null;
  }

  /** The record sees a new schedule as it does after a deployment (rule J7). */
  private synchronized void follow(JobSchedule schedule) {
    if (job != null && !schedule.text().equals(spec.schedule().text())) {
      scheduler.guards.cancel(job);
      spec = spec.withSchedule(schedule);
      declare();
    }
  }

  /** Ends the job on this replica, as a stop does. */
  synchronized void close() {
    isCancelled = true;
    declared().ifPresent(scheduler.guards::cancel);
    job = null;
    List.of(onTime, onDemand, onRefresh).forEach(steps::cancel);
  }

  /** Also removes its meters, and retires its record. */
  synchronized void cancel() {
    ScheduledJob ended = job;
    if (ended != null && ended.usesRecord()) {
      scheduler.cancelled.add(spec, Objects.requireNonNull(entered).election());
    }
    close();
    if (ended != null) {
      scheduler.guards.hide(id);
    }
  }

  @Override
  public @Nullable Instant nextFiring() {
    return next;
  }

  @Override
  public void demandFiring() {
    steps.plan(onDemand, Duration.ZERO, period);
  }

  @Override
  public boolean hasFiringQueued() {
    // A short interval may always be due, and its timer does not serve every demand.
    return steps.isDue(onDemand) || (spec.schedule().isShared() && steps.isDue(onTime));
  }

  @Override
  public boolean overlaps() {
    return spec.mayOverlap();
  }

  /** A schedule does not wait for the one that it replaces: they share one record. */
  @Override
  public Object method() {
    return List.of(this, spec);
  }

  @Override
  public String owner(JobSpec declared) {
    return owner;
  }

  @Override
  public Optional<String> threadsKey() {
    return scheduler.host.threadsKey();
  }

  @Override
  public boolean hasFixedId() {
    return true;
  }

  @Override
  public JobTimer.@Nullable Marks marks() {
    return Objects.requireNonNull(entered).marks();
  }
}

package io.election.framework.jobs;

import io.election.api.Election;
import io.election.api.LeaderCall;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.internal.TestKit;
import io.election.api.lease.JobRecord;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.LeaderCalls;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fires jobs for the fake scheduler of a test. A firing is a requested run that shows the test's
 * due time, so it has the claim, the thread, the lock and the fence of any other run.
 */
public final class StagedFirings {

  /** Limits how long a failure takes. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final long LOOK_MILLIS = 2;

  private final List<JobGuards> guards;
  private final ElectionAdmin admin;
  private final StagedEvents events;

  /** Fires the jobs of these guards, also of those that are added later. */
  public StagedFirings(List<JobGuards> guards, ElectionAdmin admin, StagedEvents events) {
    this.guards = guards;
    this.admin = admin;
    this.events = events;
  }

  /** Returns a job that is never due, and is not repeated. */
  static JobSpec withoutFirings(JobSpec job) {
    return new JobSpec(
        job.method(),
        job.election(),
        job.name(),
        job.qualifier(),
        new JobSchedule.Cron(job.schedule().text(), after -> Optional.empty()),
        job.catchUp(),
        0,
        job.mayOverlap(),
        job.firesOnDemand(),
        false,
        job.timeout());
  }

  /** Runs the job that a call describes, passes its failure on, and returns whether it ran. */
  public boolean fire(LeaderCall described) {
    ScheduledJob job = find(described.job().orElseThrow());
    try {
      Optional<GuardedCall> run = run(job, described);
      run.flatMap(GuardedCall::failure).ifPresent(StagedFirings::passOn);
      return run.isPresent();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the wait for job " + job.id() + " was interrupted");
    }
  }

  private Optional<GuardedCall> run(ScheduledJob job, LeaderCall described)
      throws InterruptedException {
    if (!job.usesRecord()) {
      throw new IllegalStateException(
          "job " + job.id() + " has a timer that cannot be fired; call its method in a FakeRun");
    } else if (!mayRunHere(job.election())) {
      return Optional.empty();
    }
    await(job, "has no record", () -> job.record().isPresent());
    String id = job.id();
    if (admin.overview().jobs().stream().anyMatch(each -> each.id().equals(id) && isPaused(each))) {
      return Optional.empty();
    }
    CompletableFuture<GuardedCall> begun = new CompletableFuture<>();
    job.onRun(
        call -> {
          job.onRun(later -> {});
          call.describeAs(described);
          if (described instanceof TestKit.Run fake) {
            fake.timeOutBy(() -> job.timeOut(call));
          }
          begun.complete(call);
        });
    try {
      admin.runNow(id);
      job.readAgain();
      await(job, "has not begun", begun::isDone);
    } finally {
      job.onRun(later -> {});
    }
    GuardedCall call = begun.join();
    while (!call.isOver()) {
      Thread.sleep(LOOK_MILLIS);
    }
    await(job, "is not recorded", () -> job.record().map(JobRecord::run).isEmpty());
    events.awaitListeners();
    return Optional.of(call);
  }

  private static boolean isPaused(Overview.Job job) {
    return job.record() != null && job.record().paused();
  }

  /** A real election may not be decided yet when the first test begins. */
  private static boolean mayRunHere(@Nullable Election election) throws InterruptedException {
    if (election == null || NameLock.onDemand(election) != null || election.isLeader()) {
      return true;
    }
    return LeaderCalls.of(election) != null && election.awaitLeadership(PATIENCE).isPresent();
  }

  private static void await(ScheduledJob job, String failure, BooleanSupplier condition)
      throws InterruptedException {
    long began = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - began > PATIENCE.toNanos()) {
        throw new IllegalStateException(
            ("job " + job.id() + " " + failure + " after " + PATIENCE.toSeconds() + " s")
                + "; see whether other work holds its name or all threads of the scheduler");
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /** The schedules of one method run the same code, so the first one stands for all. */
  private ScheduledJob find(String name) {
    Supplier<Stream<ScheduledJob>> all = () -> guards.stream().flatMap(JobGuards::started);
    List<ScheduledJob> exact =
        all.get().filter(job -> job.usesRecord() && job.id().equals(name)).toList();
    List<ScheduledJob> found =
        exact.isEmpty() ? all.get().filter(job -> isNamed(job.declared(), name)).toList() : exact;
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "no job is named '"
              + name
              + "'; scheduling must be on, and the jobs are "
              + all.get().map(job -> job.declared().qualifiedName()).sorted().toList());
    } else if (found.stream().map(job -> job.declared().method()).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "several jobs are named '"
              + name
              + "'; write one of "
              + found.stream().map(ScheduledJob::id).sorted().toList());
    }
    return found.get(0);
  }

  private static boolean isNamed(JobSpec job, String name) {
    String method = job.method();
    return List.of(job.name(), job.qualifiedName(), method).contains(name)
        || (name.contains("#") && (method.endsWith("." + name) || method.endsWith("$" + name)));
  }

  private static void passOn(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof RuntimeException unchecked) {
      throw unchecked;
    } else if (cause instanceof Error error) {
      throw error;
    }
    throw new UndeclaredThrowableException(cause);
  }
}

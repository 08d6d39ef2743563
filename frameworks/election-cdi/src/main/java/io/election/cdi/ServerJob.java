package io.election.cdi;

import io.election.api.Election;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.jobs.JobGuards;
import io.election.tasks.internal.Firing;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.RepeatedFiring;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * One schedule of a guarded method. No API fires a timer, so a firing on demand calls the EJB as a
 * client does, with its lock and its transaction.
 */
final class ServerJob implements JobTimer {

  /** The 29th of February may be eight years ago. */
  private static final Duration LONGEST_LOOK_BACK = Duration.ofDays(16 * 366);

  final TimerWatch watch;

  private final String method;
  private final Object owner;
  private final boolean hasRecord;
  private final boolean hasRetryDelay;
  private final ServerContainer container;
  private final @Nullable Callable<?> businessCall;
  private final ScheduledJob job;

  /** The thread of a firing on demand, until it reaches the interceptor. */
  private volatile @Nullable Thread demanding;

  private volatile Future<?> demand = CompletableFuture.completedFuture(null);
  private volatile boolean hasWarned;

  /**
   * The latest demand has reached the interceptor, so a run that hangs does not stop later ones.
   */
  private volatile boolean hasArrived;

  /** An interceptor has passed one timeout on several times, which a catch-up might bypass. */
  private volatile boolean isTimeoutRepeated;

  /** The latest timeout that has run here. */
  private volatile @Nullable Timeout latest;

  private record Timeout(Instant due, GuardedCall call) {}

  /**
   * Declares the job.
   *
   * @param owner see {@link JobTimer#method}
   * @param businessCall null if the method cannot be fired on demand
   */
  ServerJob(
      JobGuards guards,
      JobSpec declaration,
      Duration retryDelay,
      Object owner,
      Election election,
      ServerContainer container,
      @Nullable Callable<?> businessCall) {
    this.method = declaration.method();
    this.watch = new TimerWatch(method, election);
    this.hasRecord = !declaration.schedule().isLocal();
    this.hasRetryDelay = !retryDelay.isZero();
    this.owner = owner;
    this.container = container;
    this.businessCall = businessCall;
    this.job =
        guards.job(
            declaration.withTimer(false, businessCall != null), retryDelay, () -> election, this);
  }

  /**
   * Returns the due time of a firing, which no API tells. A timer on a monotonic clock may be early
   * by under a second. If the last time is under a second ago too, lateness is more likely.
   */
  static Instant lastDue(Optional<JobSchedule.Cron> times, Instant now) {
    Instant last = latest(times, now.plusMillis(100));
    return last.isAfter(now.minusSeconds(1)) ? last : latest(times, now.plusMillis(999));
  }

  private static Instant latest(Optional<JobSchedule.Cron> times, Instant limit) {
    for (long back = 1; times.isPresent() && back < LONGEST_LOOK_BACK.toSeconds(); back *= 2) {
      Instant first = times.get().next().apply(limit.minusSeconds(back)).orElse(Instant.MAX);
      if (!first.isAfter(limit)) {
        return times.get().latest(first, limit);
      }
    }
    return Instant.now();
  }

  /** Several timers may share this job, which takes one claim at a time. */
  synchronized Optional<GuardedCall> claim(
      Instant due, @Nullable Instant next, GuardedMethod guard) {
    return job.fire(due, next).flatMap(firing -> firing.awaitClaim(guard.description()));
  }

  void timeoutRuns(Instant due, GuardedCall call) {
    Timeout last = latest;
    if (last != null && call.identity().isEmpty()) {
      // The server's own retry has no claim, and belongs to the run that has failed.
      last.call().identity().ifPresent(call::identify);
    }
    latest = new Timeout(due, call);
  }

  /**
   * Returns whether the server may retry this timeout. Only the record repeats an abandoned run, or
   * both attempts could commit. With {@code retryDelay}, it repeats a failed run too.
   */
  boolean mayRetry(Instant due) {
    Timeout last = latest;
    return last != null
        && !(hasRetryDelay && job.usesRecord())
        && last.due().equals(due)
        && last.call().isOver()
        && last.call().outcome() == Outcome.FAILED
        && job.record().filter(JobRecord::paused).isEmpty();
  }

  /** Notes a further call of one timeout. */
  void timeoutRepeats() {
    isTimeoutRepeated = true;
  }

  Optional<GuardedCall> further(RepeatedFiring firing, GuardedMethod guard) {
    return firing.further(job, guard.description());
  }

  void timeoutFails() {
    if (hasRecord) {
      watch.timeoutFails(businessCall != null && job.record().isPresent());
    }
  }

  boolean firesOnDemand() {
    return businessCall != null;
  }

  boolean isDemandedByThisThread() {
    return Thread.currentThread().equals(demanding);
  }

  Optional<GuardedCall> claimOnDemand(boolean isCancelled, GuardedMethod guard) {
    demanding = null;
    hasWarned = false;
    hasArrived = true;
    if (isCancelled) {
      job.fireOnDemand().ifPresent(Firing::skip);
      return Optional.empty();
    } else if (isTimeoutRepeated) {
      job.fireOnDemand().ifPresent(this::miss);
      return Optional.empty();
    }
    return job.fireOnDemand().flatMap(firing -> firing.awaitClaim(guard.description()));
  }

  /** J24: a retry or a requested run stays owed, until the next timeout covers it. */
  private void miss(Firing firing) {
    Instant due = firing.due();
    if (job.record().map(JobRecord::nextDue).filter(next -> !next.isAfter(due)).isPresent()) {
      job.miss(
          due, "an interceptor repeats each of its timeouts, and a catch-up would bypass that");
    }
    firing.skip();
  }

  /** Not every timer tells its next firing, so it may come at any time. */
  @Override
  public Instant nextFiring() {
    return Instant.now();
  }

  @Override
  public boolean hasRecord() {
    return hasRecord;
  }

  @Override
  public Object method() {
    return owner;
  }

  @Override
  public void demandFiring() {
    if (hasArrived || demand.isDone()) {
      hasArrived = false;
      demand = container.submit(this::callBean);
    }
  }

  private void callBean() {
    demanding = Thread.currentThread();
    try {
      Objects.requireNonNull(businessCall).call();
      if (isDemandedByThisThread()) {
        // An outer interceptor has skipped the call or moved it, and must not get it again.
        job.fireOnDemand().ifPresent(Firing::skip);
        QueuedLogger.create()
            .log(
                Level.WARNING,
                "a catch-up of "
                    + method
                    + " is skipped, because another interceptor did not pass the call on");
      }
    } catch (Exception | Error failure) {
      if (!hasWarned) {
        hasWarned = true;
        QueuedLogger.create().log(Level.WARNING, "a catch-up of " + method + " failed", failure);
      }
    } finally {
      if (isDemandedByThisThread()) {
        demanding = null;
      }
    }
  }
}

package io.election.tasks.internal;

import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.JobTime;
import io.election.tasks.schedule.RecordedJob;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the records of all jobs of one replica, on one thread that exists only while
 * there is a job. One request reads all records that are wanted. Safe for use by any thread.
 */
public final class JobDriver {

  private static final Logger LOG = QueuedLogger.create();

  /** All records are read at every fifth poll, so that an operator's change is seen. */
  private static final int POLLS_PER_FULL_READ = 5;

  private static final long LOOK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** The longest wait for the write that ends a run. */
  private static final long RECORDING_NANOS = TimeUnit.SECONDS.toNanos(2);

  final JobRunner runner;
  final LongSupplier clock;

  private final JobStore store;
  private final LeaderMarks marks;
  private final List<DrivenJob> jobs = new CopyOnWriteArrayList<>();
  private final Semaphore wakeUps = new Semaphore(0);
  private final CompletableFuture<Long> stopNanos = new CompletableFuture<>();
  private volatile @Nullable String refusal;
  private volatile long lookAgainNanos;
  private volatile long outageCountsUntilNanos;

  // Guarded by this.
  private @Nullable Thread thread;

  // Used by the driver's thread alone.
  private boolean hasSeenRecord;
  private long polls;
  private long pollNanos;
  private long quietUntilNanos;
  private int turn;

  /**
   * Makes a driver that sends nothing before it has a job.
   *
   * @param clock the monotonic clock by which leases are counted
   */
  public JobDriver(JobStore store, LeaderMarks marks, JobRunner runner, LongSupplier clock) {
    this.store = store;
    this.marks = marks;
    this.runner = runner;
    this.clock = clock;
    this.pollNanos = clock.getAsLong();
    this.quietUntilNanos = pollNanos;
    this.outageCountsUntilNanos = pollNanos;
  }

  /** Returns the store, for an operator's reads and changes. */
  public JobStore store() {
    return store;
  }

  JobTime now() {
    return new JobTime(clock.getAsLong(), Instant.now());
  }

  /**
   * Drives a job until it is retired.
   *
   * @param election the name whose leaders' marks count; empty if the job has no election
   */
  public DrivenJob add(JobSpec spec, String election, DrivenJob.Host host) {
    DrivenJob job = new DrivenJob(this, spec, election, host);
    if (clock.getAsLong() - outageCountsUntilNanos < 0) {
      job.tell((rules, now) -> rules.inheritOutage());
    }
    // While writes fail, each call of runOnce would leave another one that tries for ever.
    jobs.removeAll(
        jobs.stream()
            .filter(earlier -> earlier.id().equals(job.id()) && earlier.hasEnded())
            .toList());
    enter(job);
    return job;
  }

  private synchronized void enter(DrivenJob job) {
    if (stopNanos.isDone()) {
      job.retire();
      return;
    }
    jobs.add(job);
    if (thread == null) {
      thread = DaemonThreads.withoutInheritedValues("election-job-records", this::drive);
      thread.start();
    }
    wake();
  }

  /** Returns why the store may not be created. It is empty once a record was seen. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Lets the driver look at its jobs now, and for a store that was refused. */
  public void look() {
    lookAgainNanos = clock.getAsLong();
    wake();
  }

  void wake() {
    wakeUps.release();
  }

  /** See {@link LeaderMarks#reserve}. */
  public boolean reserve(String election, Duration time) {
    return marks.reserve(election, time);
  }

  boolean isStopping() {
    return stopNanos.isDone();
  }

  /** Runs an action when the stop begins, or at once if it has begun. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions only complete futures.
  public void onStop(Runnable action) {
    stopNanos.thenRun(action);
  }

  /** Claims no further firing. Runs that have begun are renewed until {@link #close}. */
  public void beginStop() {
    stopNanos.complete(clock.getAsLong());
    synchronized (this) {
      jobs.forEach(DrivenJob::retire);
    }
  }

  /** Waits until all runs have ended and are recorded, at most until the drain's deadline. */
  public void close(Duration drainTimeout) {
    beginStop();
    long drained = clock.getAsLong() - stopNanos.join();
    await(
        () -> jobs.stream().noneMatch(job -> job.ask((rules, now) -> rules.isRunning())),
        TimeUnit.NANOSECONDS.convert(drainTimeout) - drained);
    await(
        () ->
            jobs.stream()
                .allMatch(job -> job.ask((rules, now) -> rules.isRunning() || !rules.isBusy())),
        RECORDING_NANOS);
    jobs.forEach(job -> job.tell((rules, now) -> rules.refuse()));
    jobs.clear();
    wake();
  }

  /** Waits until a retired job's last run is recorded, since its process may exit next. */
  void awaitRecorded(DrivenJob job) {
    await(job::isOver, RECORDING_NANOS);
  }

  private void await(BooleanSupplier condition, long nanos) {
    long began = clock.getAsLong();
    while (!condition.getAsBoolean()
        && clock.getAsLong() - began < nanos
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  private void drive() {
    while (hasJobs()) {
      Instant began = now().wall();
      if ((refusal != null && clock.getAsLong() - lookAgainNanos < 0) || !round()) {
        sleep(began);
      }
    }
  }

  private boolean hasJobs() {
    jobs.removeAll(jobs.stream().filter(DrivenJob::isOver).toList());
    synchronized (this) {
      if (jobs.isEmpty()) {
        thread = null;
      }
      return thread != null;
    }
  }

  /** Returns whether it has written, so that the next round may have work at once. */
  private boolean round() {
    List<DrivenJob> all = List.copyOf(jobs);
    read(wanted(all));
    boolean hasWritten = false;
    for (DrivenJob job : all) {
      if (job.ask((rules, now) -> rules.isRunning()) && write(job)) {
        hasWritten = true;
      }
    }
    // The next renewals must not wait for a long row of other writes.
    long untilNanos = clock.getAsLong() + runner.pollInterval().toNanos() / 4;
    for (int left = all.size(); left > 0 && clock.getAsLong() - untilNanos < 0; left--) {
      turn = (turn + 1) % all.size();
      hasWritten |= write(all.get(turn));
    }
    if (refusal == null) {
      all.forEach(job -> attempt(List.of(), job::check));
    }
    return hasWritten;
  }

  private List<DrivenJob> wanted(List<DrivenJob> all) {
    boolean isPoll = clock.getAsLong() - pollNanos >= 0;
    boolean isFull = isPoll && polls++ % POLLS_PER_FULL_READ == 0;
    if (isPoll) {
      pollNanos = clock.getAsLong() + runner.pollInterval().toNanos();
    }
    // A runner learns of a change from its renewal, and a read that lags must not mislead it.
    return all.stream()
        .filter(
            job ->
                job.ask(
                    (rules, now) ->
                        rules.needsRead(now)
                            || (isPoll && rules.isActive(now))
                            || (isFull && !rules.isBusy())))
        .toList();
  }

  private void read(List<DrivenJob> wanted) {
    if (wanted.isEmpty()) {
      return;
    }
    attempt(
        wanted,
        () -> {
          long sent = clock.getAsLong();
          Map<String, JobStore.Entry> found =
              store.read(wanted.stream().map(DrivenJob::id).distinct().toList());
          if (!found.isEmpty()) {
            sawRecord();
          }
          Map<String, Long> unmarked = new HashMap<>();
          for (String name :
              wanted.stream()
                  .map(job -> job.election)
                  .filter(name -> !name.isEmpty())
                  .distinct()
                  .toList()) {
            marks
                .sinceUnmarkedLeader(name)
                .ifPresent(since -> unmarked.put(name, clock.getAsLong() - since.toNanos()));
          }
          for (DrivenJob job : wanted) {
            job.tell(
                (rules, now) -> {
                  Optional.ofNullable(unmarked.get(job.election))
                      .ifPresent(rules::sawUnmarkedLeader);
                  rules.read(found.get(job.id()), sent, now);
                });
          }
        });
  }

  private boolean write(DrivenJob job) {
    AtomicBoolean isSent = new AtomicBoolean();
    attempt(
        List.of(job),
        () -> {
          RecordedJob.Write write = job.ask(RecordedJob::nextWrite).orElse(null);
          if (write != null) {
            isSent.set(true);
            Optional<String> version = store.write(write.record(), write.version());
            sawRecord();
            job.tell((rules, now) -> rules.written(write, version, now));
          }
        });
    return isSent.get();
  }

  private void sawRecord() {
    if (refusal != null) {
      LOG.log(Level.INFO, "the job store exists now, and scheduled jobs use it");
    }
    hasSeenRecord = true;
    refusal = null;
  }

  private interface Step {
    void run() throws LeaseException;
  }

  /** No failure may end the thread, since it renews all runs. */
  private void attempt(List<DrivenJob> concerned, Step step) {
    try {
      step.run();
    } catch (LeaseException | RuntimeException | Error failure) {
      if (!hasSeenRecord && failure instanceof LeaseException refused && refused.isPermanent()) {
        lookAgainNanos = clock.getAsLong() + LOOK_AGAIN_NANOS;
        refusal = String.valueOf(refused.getMessage());
        jobs.forEach(job -> job.tell(RecordedJob::foundNoStore));
      } else {
        outageCountsUntilNanos = clock.getAsLong() + JobRunner.LONGEST_TTL.toNanos();
        concerned.forEach(job -> job.tell(RecordedJob::failed));
        warn(failure);
      }
    }
  }

  private void warn(Throwable failure) {
    if (clock.getAsLong() - quietUntilNanos >= 0 && !jobs.isEmpty()) {
      quietUntilNanos = clock.getAsLong() + LOOK_AGAIN_NANOS;
      if (failure instanceof LeaseException) {
        LOG.log(
            Level.WARNING, "the job store fails, and firings wait for it: " + failure.getMessage());
      } else {
        LOG.log(Level.ERROR, "a scheduled job could not be checked against its record", failure);
      }
    }
  }

  /** Sleeps until the next due time that the last round has not seen, or for a part of a poll. */
  private void sleep(Instant seen) {
    Instant wall = Instant.now();
    Instant until = wall.plus(runner.pollInterval().dividedBy(4));
    for (DrivenJob job : jobs) {
      until =
          job.ask((rules, now) -> rules.nextDue())
              .filter(seen::isBefore)
              .filter(until::isAfter)
              .orElse(until);
    }
    try {
      if (wakeUps.tryAcquire(Duration.between(wall, until).toNanos(), TimeUnit.NANOSECONDS)) {
        wakeUps.drainPermits();
      }
    } catch (InterruptedException ignored) {
      // Only the end of its jobs ends this thread.
    }
  }
}

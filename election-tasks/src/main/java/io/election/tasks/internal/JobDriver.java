package io.election.tasks.internal;

import io.election.api.internal.FenceStore;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.ExpectedJobs;
import io.election.tasks.schedule.Backlog;
import io.election.tasks.schedule.JobCall;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobRunner;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls that the jobs of one replica ask for, and returns their answers. Its loop never
 * blocks, so jobs wait for each other only when the store's limit of calls is reached. Safe for use
 * by any thread.
 */
public final class JobDriver {

  static final int MOST_CALLS = 16;

  private static final int TICKS_PER_POLL = 4;
  private static final int POLLS_PER_FULL_READ = 5;
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** The longest wait for the write that ends a run. */
  private static final long RECORDING_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * Only writes are under way more than once. A fence is in another table, so it is not counted.
   */
  private enum Kind {
    READ,
    READ_AFTER_FAILURE,
    WRITE,
    FENCE
  }

  private record Sent(
      Kind kind, Map<ScheduledJob, ? extends JobCall> calls, Future<Runnable> answer) {}

  final JobRunner runner;
  final JobPlatform platform;
  final Backlog backlog = new Backlog();
  final MovedJobs moves;

  private final JobStore store;
  private final LeaderMarks marks;
  private final int limit;
  private final long tickNanos;
  private final Runnable wake;
  private final List<ScheduledJob> jobs = new CopyOnWriteArrayList<>();

  private volatile @Nullable Long stopNanos;
  private volatile long outageCountsUntilNanos;
  private volatile Optional<StoredHistories> histories = Optional.empty();

  // Guarded by this.
  private Set<ScheduledJob> changed = new LinkedHashSet<>();

  // Used by the loop alone.
  private final JobReads reads;
  private final StoreRecovery recovery;
  private final List<Sent> underWay = new ArrayList<>(MOST_CALLS + 1);
  private final Set<ScheduledJob> running = new LinkedHashSet<>();
  private final Set<ScheduledJob> others = new LinkedHashSet<>();
  private final Set<ScheduledJob> busy = new LinkedHashSet<>();
  private final JobSweep<ScheduledJob> sweep;
  private Instant nextDue = Instant.MAX;
  private long nextTickNanos;
  private long ticks;
  private long quietUntilNanos;
  private boolean hasSeenRecord;
  private boolean wasRefused;

  /** Makes a driver that sends nothing before it has a job. */
  public JobDriver(JobStore store, LeaderMarks marks, JobRunner runner, JobPlatform platform) {
    this.moves = new MovedJobs(store, platform);
    this.store = moves;
    this.marks = marks;
    this.runner = runner;
    this.platform = platform;
    this.limit = Math.max(1, Math.min(store.concurrency(), MOST_CALLS));
    this.tickNanos = runner.pollInterval().toNanos() / TICKS_PER_POLL;
    this.recovery = new StoreRecovery(platform);
    this.reads = new JobReads(moves, marks, runner, platform);
    this.sweep = new JobSweep<>(jobs, platform::nanos);
    this.nextTickNanos = platform.nanos();
    this.quietUntilNanos = nextTickNanos;
    this.outageCountsUntilNanos = nextTickNanos;
    this.wake = platform.loop("election-job-records", this::step);
  }

  /** Returns the store, for an operator's reads and changes. */
  public JobStore store() {
    return store;
  }

  /** Returns this replica's name in records and histories. */
  public String replica() {
    return runner.name();
  }

  /** Returns the reader for jobs of a name that this driver does not drive yet. */
  public ExpectedJobs expecting(String name, BooleanSupplier areExpected) {
    return new ExpectedJobs(name, areExpected, store, platform::nanos, platform::call);
  }

  /** Stores the history of jobs from now on, if the store can. */
  public synchronized void keepHistory() {
    if (histories.isEmpty()) {
      histories =
          store
              .history()
              .map(own -> StoredHistories.open(own, runner.ttl(), new JobThreads(platform::nanos)));
    }
  }

  /** Returns the histories, if they are stored. */
  public Optional<StoredHistories> histories() {
    return histories;
  }

  /** Tells the jobs of this id that an operator has abandoned a run. */
  public void abandoned(String id, String run) {
    withId(id).forEach(job -> job.change(machine -> machine.abandoned(run)));
  }

  Stream<ScheduledJob> withId(String id) {
    return jobs.stream().filter(job -> job.id().equals(id));
  }

  /** Drives a job until it is closed and recorded. Returns false if the stop has begun. */
  synchronized boolean add(ScheduledJob job) {
    if (isStopping()) {
      return false;
    }
    jobs.add(job);
    wake(job, List.of());
    return true;
  }

  private void remove(ScheduledJob job) {
    job.disconnect(this);
    jobs.remove(job);
  }

  /** Lets the loop look at these jobs now. */
  synchronized void wake(ScheduledJob job, List<ScheduledJob> siblings) {
    if (!jobs.isEmpty()) {
      changed.addAll(siblings);
      changed.add(job);
      wake.run();
    }
  }

  boolean reserve(String election, Duration time) {
    return marks.reserve(election, time);
  }

  boolean hadOutage() {
    return platform.nanos() - outageCountsUntilNanos < 0;
  }

  /** Returns whether {@link #beginStop} was called. */
  public boolean isStopping() {
    return stopNanos != null;
  }

  /** Claims no further firing. Runs that have begun are renewed until {@link #close}. */
  public void beginStop() {
    synchronized (this) {
      if (isStopping()) {
        return;
      }
      stopNanos = platform.nanos();
    }
    jobs.forEach(job -> job.change(JobMachine::stop));
  }

  /** Returns whether no firing is being claimed, runs or is being recorded. */
  public boolean isIdle() {
    return none(JobMachine::isBusy);
  }

  private boolean none(Function<JobMachine, Boolean> condition) {
    return jobs.stream().noneMatch(job -> job.ask(condition));
  }

  /** Waits until all runs have ended and are recorded, at most until the drain's deadline. */
  public void close(Duration drainTimeout) {
    beginStop();
    long drained = platform.nanos() - Objects.requireNonNull(stopNanos);
    await(() -> none(JobMachine::isRunning), TimeUnit.NANOSECONDS.convert(drainTimeout) - drained);
    await(() -> none(job -> job.isBusy() && !job.isRunning()), RECORDING_NANOS);
    if (!jobs.isEmpty()) {
      jobs.forEach(this::remove);
      wake.run();
    }
    histories.ifPresent(StoredHistories::close);
  }

  /** Waits until a closed job's last run is recorded, since its process may exit next. */
  void awaitRecorded(ScheduledJob job) {
    await(() -> !job.ask(JobMachine::isBusy), RECORDING_NANOS);
  }

  private void await(BooleanSupplier condition, long nanos) {
    long began = platform.nanos();
    while (!condition.getAsBoolean()
        && platform.nanos() - began < nanos
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  /** Each tick has all jobs looked at anew, so a step that fails halfway loses nothing. */
  private long step() {
    for (Sent sent : List.copyOf(underWay)) {
      if (sent.answer().isDone()) {
        deliver(sent);
        underWay.remove(sent);
      }
    }
    JobMachine.Poll poll = JobMachine.Poll.NONE;
    boolean isTick = platform.nanos() - nextTickNanos >= 0;
    if (isTick) {
      nextTickNanos = platform.nanos() + tickNanos;
      if (ticks % TICKS_PER_POLL == 0) {
        poll =
            ticks % (TICKS_PER_POLL * POLLS_PER_FULL_READ) == 0
                ? JobMachine.Poll.ALL
                : JobMachine.Poll.ACTIVE;
      }
      ticks++;
    }
    Set<ScheduledJob> due = takeChanged();
    if (isTick) {
      // A renewal must not wait for the sweep.
      due.addAll(busy);
    }
    if (isTick || !nextDue.isAfter(platform.wall())) {
      nextDue = Instant.MAX;
      sweep.request(poll);
    }
    sweep.advance(
        (job, ofSweep) -> {
          due.remove(job);
          visit(job, ofSweep);
        });
    due.forEach(job -> visit(job, JobMachine.Poll.NONE));
    // Renewals come first, and claims leave one call free for them.
    sendCalls(running, limit);
    sendRead(Kind.READ);
    sendRead(Kind.READ_AFTER_FAILURE);
    sendCalls(others, Math.max(1, limit - 1));
    if (jobs.isEmpty()) {
      sweep.end();
      busy.clear();
      return JobPlatform.UNTIL_WOKEN;
    }
    Instant wall = platform.wall();
    long nanos = Math.min(nextTickNanos - platform.nanos(), sweep.nanosUntilSlice());
    return Math.max(
        0,
        nextDue.isBefore(wall.plusNanos(nanos))
            ? Duration.between(wall, nextDue).toNanos()
            : nanos);
  }

  private void visit(ScheduledJob job, JobMachine.Poll poll) {
    busy.remove(job);
    if (isOver(job)) {
      remove(job);
      reads.forget(job);
    } else if (job.isDrivenBy(this)) {
      look(job, poll == JobMachine.Poll.ACTIVE && reads.isCrowded() ? JobMachine.Poll.NONE : poll);
    }
  }

  private synchronized Set<ScheduledJob> takeChanged() {
    Set<ScheduledJob> taken = changed;
    changed = new LinkedHashSet<>();
    return taken;
  }

  /**
   * While writes fail, each call of {@code runOnce} would leave another job that tries for ever.
   */
  private boolean isOver(ScheduledJob job) {
    return job.isClosed()
        && job.ask(
            machine ->
                !machine.isBusy()
                    || (machine.holdNanos() == 0
                        && withId(job.id()).filter(ScheduledJob::isClosed).count() > 1));
  }

  private void look(ScheduledJob job, JobMachine.Poll poll) {
    try {

      if (job.ask(machine -> enqueue(job, machine, poll))) {
        job.demand();
      }
    } catch (RuntimeException failure) {
      warn(failure);
    }
  }

  /** Returns whether the job's replica leads. */
  private boolean enqueue(ScheduledJob job, JobMachine machine, JobMachine.Poll poll) {
    machine.report();
    machine.reviewNeed();
    if (machine.wantsRead(poll) && !isUnderWay(job, false)) {
      reads.want(job);
    }
    if (machine.isBusy()) {
      busy.add(job);
    }
    if (machine.leads() || machine.isBusy()) {
      (machine.isRunning() ? running : others).add(job);
    }
    nextDue = machine.nextDue().isBefore(nextDue) ? machine.nextDue() : nextDue;
    return machine.leads();
  }

  private boolean isUnderWay(ScheduledJob job, boolean besideReads) {
    for (Sent sent : underWay) {
      JobCall call = sent.calls().get(job);
      if (call != null && !(besideReads && call instanceof JobCall.Read)) {
        return true;
      }
    }
    return false;
  }

  private int count(Kind kind) {
    int count = 0;
    for (Sent sent : underWay) {
      count += sent.kind() == kind ? 1 : 0;
    }
    return count;
  }

  private boolean hasRoom(int most) {
    return underWay.size() - count(Kind.FENCE) < most;
  }

  private void sendCalls(Set<ScheduledJob> queue, int most) {
    while (!queue.isEmpty() && hasRoom(most)) {
      ScheduledJob job = queue.iterator().next();
      queue.remove(job);
      try {
        JobCall call =
            isUnderWay(job, true) || !job.isDrivenBy(this)
                ? null
                : job.ask(JobMachine::nextCall).orElse(null);
        if (call instanceof JobCall.Write write) {
          sendWrite(job, write);
        } else if (call instanceof JobCall.RaiseFence raise) {
          raiseFence(job, raise);
        }
      } catch (RuntimeException failure) {
        warn(failure);
      }
    }
  }

  private void sendWrite(ScheduledJob job, JobCall.Write write) {
    reads.cancel(job);
    send(
        Kind.WRITE,
        Map.of(job, write),
        () -> {
          Optional<String> version = store.write(write.record(), write.version());
          return () -> {
            sawRecord();
            answer(job, machine -> machine.written(write, version));
            job.lookWhenHoldEnds();
          };
        });
  }

  private void raiseFence(ScheduledJob job, JobCall.RaiseFence raise) {
    List<FenceStore> tables = job.fences();
    Runnable raised = () -> answer(job, machine -> machine.raised(raise));
    if (tables.isEmpty()) {
      raised.run();
    } else if (count(Kind.FENCE) == 0) {
      send(
          Kind.FENCE,
          Map.of(job, raise),
          () -> {
            for (FenceStore table : tables) {
              table.exclude(FenceStore.rowOfJob(job.id()), raise.token());
            }
            return raised;
          });
    }
  }

  private void sendRead(Kind kind) {
    List<ScheduledJob> wanted =
        count(kind) == 0 && hasRoom(limit)
            ? reads.take(kind == Kind.READ_AFTER_FAILURE)
            : List.of();
    if (wanted.isEmpty()) {
      return;
    }
    Map<ScheduledJob, JobCall.Read> calls = new LinkedHashMap<>();
    wanted.forEach(job -> calls.put(job, job.ask(JobMachine::nextRead)));
    send(
        kind,
        calls,
        () -> {
          Map<ScheduledJob, JobReads.Answer> answers = reads.read(calls);
          return () ->
              calls.forEach(
                  (job, call) -> read(job, call, Objects.requireNonNull(answers.get(job))));
        });
  }

  private void read(ScheduledJob job, JobCall.Read call, JobReads.Answer found) {
    if (found.entry() != null) {
      sawRecord();
    }
    reads.answered(job);
    Optional<Duration> sinceUnmarked =
        found.unmarkedUntilNanos().map(until -> Duration.ofNanos(platform.nanos() - until));
    answer(job, machine -> machine.read(call, found.entry(), found.former(), sinceUnmarked));
  }

  /** The work runs on another thread, and returns the action that gives its answer to the jobs. */
  private void send(
      Kind kind, Map<ScheduledJob, ? extends JobCall> calls, Callable<Runnable> work) {
    underWay.add(new Sent(kind, calls, platform.call(work, wake)));
  }

  private void answer(ScheduledJob job, Consumer<JobMachine> input) {
    if (job.isDrivenBy(this)) {
      job.change(input);
    } else {
      reads.forget(job);
    }
  }

  private void deliver(Sent sent) {
    try {
      sent.answer().get().run();
      sent.calls().forEach(recovery::succeeded);
    } catch (ExecutionException failure) {
      sent.calls()
          .forEach(
              (job, call) ->
                  answer(
                      job,
                      machine ->
                          fail(
                              job,
                              machine,
                              call,
                              sent.calls().size(),
                              Objects.requireNonNull(failure.getCause()))));
    } catch (InterruptedException | RuntimeException failure) {
      warn(failure);
    }
  }

  private void fail(
      ScheduledJob job, JobMachine machine, JobCall call, int size, Throwable failure) {
    String cause = String.valueOf(failure.getMessage());
    boolean isRefused = failure instanceof LeaseException refusal && refusal.isPermanent();
    if (isRefused && !hasSeenRecord && machine.foundNoStore(call, cause, size == 1)) {
      wasRefused = true;
      reads.answered(job);
    } else if (isRefused && size > 1) {
      // The refusal may concern another job's record.
      reads.failed(job, size, 0);
      reads.want(job);
    } else {
      if (call instanceof JobCall.Read) {
        reads.failed(job, size, tickNanos);
      }
      if (!isRefused && !(call instanceof JobCall.RaiseFence)) {
        outageCountsUntilNanos = platform.nanos() + JobRunner.LONGEST_TTL.toNanos();
      }
      machine.failed(call, cause);
      recovery.failed(job, call);
      warn(failure);
    }
  }

  private void sawRecord() {
    if (!hasSeenRecord) {
      jobs.forEach(job -> job.change(JobMachine::foundStore));
      hasSeenRecord = true;
      if (wasRefused) {
        platform.log(Level.INFO, "the job store exists now, and scheduled jobs use it", null);
      }
    }
  }

  private void warn(Throwable failure) {
    if (platform.nanos() - quietUntilNanos >= 0) {
      quietUntilNanos = platform.nanos() + QUIET_NANOS;
      if (failure instanceof LeaseException) {
        recovery.reported();
        platform.log(
            Level.WARNING,
            "the job store fails, and firings wait for it: " + failure.getMessage(),
            null);
      } else if (failure instanceof SQLException) {
        platform.log(Level.WARNING, "a job waits for its fence: " + failure.getMessage(), null);
      } else {
        platform.log(
            Level.ERROR, "a scheduled job could not be checked against its record", failure);
      }
    }
  }
}

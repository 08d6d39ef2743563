package io.election.tasks.internal;

import io.election.api.internal.FenceStore;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.JobCall;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobRunner;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends the calls of a driver's jobs within the store's limit, and gives the jobs the answers.
 * Renewals come first, then reads, then results and claims. Used by the driver's thread alone.
 */
final class JobCalls {

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** After so many results and claims, an idle job may write: it may have a run to abandon. */
  private static final int MOST_IN_A_ROW = 4;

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

  private final JobDriver driver;
  private final JobVisits visits;
  private final JobStore store;
  private final JobPlatform platform;
  private final Runnable wake;
  private final JobReads reads;
  private final StoreRecovery recovery;
  private final List<Sent> underWay = new ArrayList<>(JobDriver.MOST_CALLS + 1);

  // The jobs that may have a write to make.
  private final Set<ScheduledJob> running = new LinkedHashSet<>();
  private final Set<ScheduledJob> busy = new LinkedHashSet<>();
  private final Set<ScheduledJob> idle = new LinkedHashSet<>();

  private volatile long outageCountsUntilNanos;
  private int inARow;
  private long quietUntilNanos;
  private boolean hasSeenRecord;
  private boolean wasRefused;

  JobCalls(JobDriver driver, JobVisits visits, LeaderMarks marks, Runnable wake) {
    this.driver = driver;
    this.visits = visits;
    this.store = driver.moves;
    this.platform = driver.platform;
    this.wake = wake;
    this.reads = new JobReads(store, marks, driver.runner, platform);
    this.recovery = new StoreRecovery(platform);
    this.quietUntilNanos = platform.nanos();
    this.outageCountsUntilNanos = quietUntilNanos;
  }

  /** Unlike the other methods, it is for any thread. */
  boolean hadOutage() {
    return platform.nanos() - outageCountsUntilNanos < 0;
  }

  /** Queues a job for the calls that it may have to make. */
  void enqueue(ScheduledJob job, JobMachine machine, JobMachine.Poll poll) {
    boolean waits = poll == JobMachine.Poll.ACTIVE && reads.isCrowded();
    if (machine.wantsRead(waits ? JobMachine.Poll.NONE : poll) && !isUnderWay(job, false)) {
      reads.want(job);
    }
    if (machine.isBusy()) {
      (machine.isRunning() ? running : busy).add(job);
      idle.remove(job);
    } else if (machine.leads()) {
      idle.add(job);
    }
  }

  void forget(ScheduledJob job) {
    reads.forget(job);
  }

  /** Gives the jobs the answers that have arrived. */
  void deliver() {
    for (Sent sent : List.copyOf(underWay)) {
      if (sent.answer().isDone()) {
        deliver(sent);
        underWay.remove(sent);
      }
    }
  }

  /** Sends as many calls as there is room for. Other writes leave one call free for renewals. */
  void send() {
    // A store may allow more once it knows its server.
    int limit = Math.max(1, Math.min(store.concurrency(), JobDriver.MOST_CALLS));
    while (!running.isEmpty() && hasRoom(limit)) {
      sendNext(running, limit);
    }
    sendRead(Kind.READ, limit);
    sendRead(Kind.READ_AFTER_FAILURE, limit);
    int most = Math.max(1, limit - 1);
    while (hasRoom(most) && !(busy.isEmpty() && idle.isEmpty())) {
      if (inARow < MOST_IN_A_ROW && sendNext(busy, most)) {
        inARow++;
      } else {
        inARow = 0;
        sendNext(idle, most);
      }
    }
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

  /** Makes the first call that a job of the queue has, and returns whether there was one. */
  private boolean sendNext(Set<ScheduledJob> queue, int most) {
    while (!queue.isEmpty() && hasRoom(most)) {
      ScheduledJob job = queue.iterator().next();
      queue.remove(job);
      try {
        JobCall call =
            isUnderWay(job, true) || !job.isDrivenBy(driver)
                ? null
                : job.ask(JobMachine::nextCall).orElse(null);
        switch (call) {
          case JobCall.Write write -> {
            sendWrite(job, write);
            return true;
          }
          case JobCall.RaiseFence raise -> {
            raiseFence(job, raise);
            return true;
          }
          case JobCall.Read _ -> {}
          case null -> {}
        }
      } catch (RuntimeException failure) {
        visits.wake(job);
        warn(failure);
      }
    }
    return false;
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
              driver.moves.fenceFormerRun(table, job.id(), raise.abandoned());
            }
            return raised;
          });
    }
  }

  private void sendRead(Kind kind, int limit) {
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
    if (job.isDrivenBy(driver)) {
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
    if (isRefused && size > 1) {
      // The refusal may concern another job's record.
      reads.failed(job, size, 0);
      reads.want(job);
    } else if (isRefused && !hasSeenRecord) {
      machine.foundNoStore(call, cause);
      wasRefused = true;
      job.lookIn(0);
      reads.answered(job);
    } else {
      if (call instanceof JobCall.Read) {
        reads.failed(job, size, visits.tickNanos);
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
      driver.jobs.all().forEach(job -> job.change(JobMachine::foundStore));
      hasSeenRecord = true;
      if (wasRefused) {
        platform.log(Level.INFO, "the job store exists now, and scheduled jobs use it", null);
      }
    }
  }

  void warn(Throwable failure) {
    if (platform.nanos() - quietUntilNanos >= 0) {
      quietUntilNanos = platform.nanos() + QUIET_NANOS;
      if (failure instanceof LeaseException) {
        recovery.report(String.valueOf(failure.getMessage()));
      } else if (failure instanceof SQLException) {
        platform.log(Level.WARNING, "a job waits for its fence: " + failure.getMessage(), null);
      } else {
        platform.log(
            Level.ERROR, "a scheduled job could not be checked against its record", failure);
      }
    }
  }
}

package io.election.tasks.internal;

import io.election.api.NotLeaderException.Reason;
import io.election.api.log.QueuedLogger;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.schedule.CallTurn;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.MethodLock;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The direct calls of one job's method that have its turn or wait for it (rule J23). The {@link
 * MethodLock} guards it.
 */
final class MethodCalls {

  /** One call, from its request until it and its transaction have ended. */
  static final class Entry {
    final CompletableFuture<GuardedCall> answer = new CompletableFuture<>();

    private final GuardedCall call;
    private final String description;
    private final CallTurn turn;
    private final boolean isOfTest;
    private final Thread thread = Thread.currentThread();
    private boolean hasWaited;

    private Entry(GuardedCall call, String description, CallTurn turn, boolean isOfTest) {
      this.call = call;
      this.description = description;
      this.turn = turn;
      this.isOfTest = isOfTest;
    }
  }

  private final MethodLock lock;
  private final List<Entry> waiting = new ArrayList<>();
  private final List<Entry> running = new ArrayList<>();
  private boolean hasWarned;

  MethodCalls(MethodLock lock) {
    this.lock = lock;
  }

  /** Adds a call of the calling thread. */
  Entry add(
      GuardedCall call,
      String description,
      @Nullable Duration wait,
      boolean isOfTest,
      long nowNanos) {
    CallTurn turn = new CallTurn(lock, wait == null ? Duration.ZERO : wait, nowNanos);
    Entry entry = new Entry(call, description, turn, isOfTest);
    // An earlier call of this thread's transaction keeps the turn until the commit.
    if (wait == null
        || running.stream()
            .anyMatch(each -> each.call.hasEnded() && each.thread.equals(entry.thread))) {
      entry.turn.take();
      begin(entry);
      entry.answer.complete(call);
    } else {
      waiting.add(entry);
    }
    return entry;
  }

  private void begin(Entry entry) {
    entry.call.takeTurnOf(lock);
    running.add(entry);
  }

  void remove(Entry entry) {
    waiting.remove(entry);
    running.remove(entry);
    entry.turn.leave();
  }

  boolean isAwaited() {
    return !waiting.isEmpty();
  }

  /** Decides about the calls that wait, and returns the answers, to be given outside the lock. */
  List<Runnable> decide(JobMachine asked, List<JobMachine> schedules, long nowNanos) {
    List<Runnable> answers = new ArrayList<>();
    for (Entry entry : List.copyOf(waiting)) {
      GuardedCall answer = decide(entry, asked, schedules, nowNanos);
      entry.hasWaited = true;
      if (entry.call.equals(answer)) {
        waiting.remove(entry);
        begin(entry);
        answers.add(() -> entry.answer.complete(answer));
      } else if (answer != null) {
        remove(entry);
        answers.add(
            () -> {
              entry.call.end();
              entry.answer.complete(answer);
            });
      }
    }
    return answers;
  }

  private @Nullable GuardedCall decide(
      Entry entry, JobMachine asked, List<JobMachine> schedules, long nowNanos) {
    // J13: the calls of work that has begun go on during a drain.
    if (entry.hasWaited
        && (entry.call.isInner() ? entry.call.leaseLeft().isEmpty() : !asked.leads())) {
      return GuardedCalls.refused(
          entry.description,
          "this replica has stopped leading while the call waited for its job",
          entry.call.isInner() ? Reason.LEASE_LOST : Reason.FOLLOWER);
    }
    boolean isAlone = !entry.hasWaited && waiting.size() == 1;
    return switch (entry.turn.ask(asked, schedules, isAlone, nowNanos)) {
      case WAIT -> null;
      case RUN -> entry.call;
      case BUSY ->
          entry.isOfTest
              ? runBeside(entry)
              : GuardedCalls.refused(
                  entry.description,
                  "it is a job, and a run or another call of it has not ended; to work beside the job, call an unscheduled method with the same body",
                  Reason.BUSY);
      case UNREAD ->
          GuardedCalls.refused(
              entry.description,
              "it is a job, and its record cannot be read, so it may be running on the former leader; repair the job store, or call an unscheduled method with the same body",
              Reason.OUTAGE);
    };
  }

  /** A test cannot know when a timer fires its job, so a refusal would only fail it at random. */
  private GuardedCall runBeside(Entry entry) {
    entry.turn.take();
    if (!hasWarned) {
      hasWarned = true;
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "this test calls "
                  + entry.description
                  + " beside a run or another call of that job, where production would throw LockBusyException; later calls are not logged");
    }
    return entry.call;
  }
}

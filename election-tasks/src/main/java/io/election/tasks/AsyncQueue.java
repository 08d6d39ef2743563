package io.election.tasks;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders the asynchronous calls without a result that the calls of one {@link NameHold} have made.
 * Each waits for the hold's other calls, for its transaction, and for earlier such calls (rule
 * O11). The monitor of the {@link NameLock} guards it.
 */
final class AsyncQueue {
  private final NameHold hold;
  private final NameLock lock;

  /** In the order of their submission. Not all of them have a thread yet. */
  private final Set<AsyncCall> waiting = new LinkedHashSet<>();

  private final Set<AsyncCall> running = new HashSet<>();
  private final List<CompletableFuture<Void>> endedDrainHolds = new ArrayList<>();

  /** Whether the work ahead may be waiting for these calls, so that they no longer wait for it. */
  private boolean hasStalled;

  private boolean isParallel;
  private boolean hasTakenThread;
  private @Nullable Long awaitsThreadUntilNanos;
  private volatile long progressNanos;

  AsyncQueue(NameHold hold) {
    this.hold = hold;
    this.lock = hold.lock;
  }

  void add(AsyncCall call) {
    synchronized (lock.runs()) {
      call.hasJoinedBacklog =
          !hasStalled
              || Stream.concat(waiting.stream(), running.stream()).anyMatch(this::isInBacklog);
      enqueue(call);
    }
    hold.settle();
  }

  private void enqueue(AsyncCall call) {
    boolean keepsName = hold.goesOn();
    if (waiting.add(call) && keepsName) {
      call.drainHold = Objects.requireNonNull(call.caller.awaitedBy).begin(call.description);
    }
  }

  /** Blocks the executor's thread until it is the call's turn. */
  void await(AsyncCall call) throws InterruptedException {
    GuardedCall caller = call.caller;
    synchronized (lock.runs()) {
      // It may have lost its place for want of a thread.
      enqueue(call);
      if (call.drainHold != null) {
        call.part = caller.inner(Objects.requireNonNull(caller.election), call.description);
      }
      if (waiting.stream().noneMatch(other -> other.hasThread)) {
        noteProgress();
      }
      call.hasThread = true;
      hasTakenThread = true;
    }
    if (!caller.outermost.hasEnded()) {
      caller.outermost.onEnd(this::noteProgress);
    }
    hold.settle();
    while (!DirectCall.endsWithin(call.due, patienceNanos(call))) {
      if (patienceNanos(call) <= 0) {
        giveUpOrder(call, "has waited a ttl for its caller or an earlier @Async call", false);
      }
    }
  }

  private void noteProgress() {
    progressNanos = lock.campaign.nanos();
  }

  private long patienceNanos(AsyncCall call) {
    synchronized (lock.runs()) {
      long since = hasStalled ? call.submittedNanos : progressNanos;
      return since + lock.campaign.leaseNanos() - lock.campaign.nanos();
    }
  }

  /** Returns whether a call still takes turns after a stall. */
  private boolean isInBacklog(AsyncCall call) {
    return call.hasJoinedBacklog && patienceNanos(call) > 0;
  }

  /** Lets the calls that fill an executor run, and returns whether there were any. */
  boolean makeRoom(AsyncCall rejected) {
    List<AsyncCall> others;
    synchronized (lock.runs()) {
      others =
          waiting.stream().filter(call -> call.hasJoinedBacklog && !call.equals(rejected)).toList();
      if (isParallel || others.isEmpty()) {
        return false;
      }
    }
    giveUpOrder(
        rejected, "finds its executor full of @Async calls that wait for their caller", true);
    try {
      DirectCall.endsWithin(
          CompletableFuture.allOf(
              others.stream().map(call -> call.ended).toArray(CompletableFuture[]::new)),
          lock.campaign.leaseNanos());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  private void giveUpOrder(AsyncCall call, String cause, boolean beginsAll) {
    synchronized (lock.runs()) {
      if (!hasStalled) {
        QueuedLogger.create()
            .log(
                Level.WARNING,
                call.description
                    + " "
                    + cause
                    + ", so such calls now overlap that work and may overlap each other, although they share the lock "
                    + lock.name
                    + "; do that work in one call, or set election.parallel-async-calls=true if it may overlap");
      }
      hasStalled = true;
      isParallel |= beginsAll;
    }
    hold.settle();
  }

  /** Takes the end of a call, whether it has run or not. It may be repeated. */
  @SuppressWarnings("FutureReturnValueIgnored") // An executor's thread waits in finish.
  void remove(AsyncCall call) {
    GuardedCall part;
    synchronized (lock.runs()) {
      running.remove(call);
      dequeue(call);
      part = call.part;
    }
    if (part != null) {
      part.finish(null);
    }
    hold.settle();
    call.ended.complete(null);
  }

  private void dequeue(AsyncCall call) {
    waiting.remove(call);
    if (call.drainHold != null) {
      endedDrainHolds.add(call.drainHold);
      call.drainHold = null;
    }
  }

  /**
   * Begins the calls whose turn has come.
   *
   * @param isIdle whether the hold has no other work
   * @param isFreed whether it excludes nothing any more
   */
  void advance(boolean isIdle, boolean isFreed) {
    if (waiting.isEmpty()) {
      return;
    }
    boolean isNextDue = isIdle && running.isEmpty();
    if (isFreed || (isNextDue && !first().hasThread && !awaitsThread())) {
      waiting.stream().filter(call -> !call.hasThread).toList().forEach(this::dequeue);
    }
    if (isParallel || isFreed) {
      waiting.stream().filter(call -> call.hasThread).toList().forEach(this::begin);
    } else if (hasStalled) {
      advanceBacklog();
    } else if (isNextDue && !waiting.isEmpty() && first().hasThread) {
      begin(first());
    }
  }

  /**
   * Calls that were made one after the other must not begin together. But they may wait for each
   * other, as on a latch, so each takes turns only for a ttl.
   */
  private void advanceBacklog() {
    waiting.stream()
        .filter(call -> call.hasThread && !isInBacklog(call))
        .toList()
        .forEach(this::begin);
    if (running.isEmpty()) {
      waiting.stream()
          .filter(this::isInBacklog)
          .findFirst()
          .filter(call -> call.hasThread)
          .ifPresent(this::begin);
    }
  }

  private AsyncCall first() {
    return waiting.iterator().next();
  }

  /**
   * The next call may lack a thread only because an earlier one has waited on it. So it keeps the
   * name for a moment, which is shorter than the usual wait of other calls.
   */
  private boolean awaitsThread() {
    long now = lock.campaign.nanos();
    if (hasTakenThread && awaitsThreadUntilNanos == null) {
      long nanos = lock.renewalNanos() / 2;
      awaitsThreadUntilNanos = now + nanos;
      CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
          .execute(hold::settle);
    }
    return awaitsThreadUntilNanos != null && awaitsThreadUntilNanos - now > 0;
  }

  private void begin(AsyncCall call) {
    waiting.remove(call);
    running.add(call);
    if (call.part != null) {
      hold.attach(call.part);
    }
    awaitsThreadUntilNanos = null;
    noteProgress();
    call.due.complete(null);
  }

  /** Not under the monitor, since a drain goes on in it. */
  void deliver() {
    List<CompletableFuture<Void>> ended;
    synchronized (lock.runs()) {
      ended = List.copyOf(endedDrainHolds);
      endedDrainHolds.clear();
    }
    ended.forEach(drainHold -> drainHold.complete(null));
  }

  /** Returns whether a call waits that will run under the hold. */
  boolean keepsName() {
    return waiting.stream().anyMatch(call -> call.drainHold != null);
  }
}

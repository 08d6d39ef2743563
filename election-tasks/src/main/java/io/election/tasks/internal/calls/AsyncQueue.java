package io.election.tasks.internal.calls;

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
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Orders the asynchronous calls without a result that the calls of one {@link NameHold} have made.
 * Each waits for the hold's other calls, for its transaction, and for earlier such calls, without a
 * limit (rule O11). The monitor of the {@link NameLock} guards it.
 */
final class AsyncQueue {
  private final NameHold hold;
  private final NameLock lock;

  /** In the order of their submission. Not all of them have a thread yet. */
  private final Set<AsyncCall> waiting = new LinkedHashSet<>();

  private final Set<AsyncCall> running = new HashSet<>();
  private final List<CompletableFuture<Void>> endedDrainHolds = new ArrayList<>();

  private final AtomicBoolean hasToldOfWait = new AtomicBoolean();
  private boolean hasTakenThread;
  private @Nullable Long awaitsThreadUntilNanos;

  AsyncQueue(NameHold hold) {
    this.hold = hold;
    this.lock = hold.lock;
  }

  void add(AsyncCall call) {
    try (var _ = lock.runs().enter()) {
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
    try (var _ = lock.runs().enter()) {
      // It may have lost its place for want of a thread.
      enqueue(call);
      if (call.drainHold != null) {
        call.part = caller.inner(Objects.requireNonNull(caller.election), call.description);
      }
      call.hasThread = true;
      hasTakenThread = true;
    }
    hold.settle();
    while (!DirectCall.endsWithin(call.due, lock.patienceNanos())) {
      if (!caller.hasEnded() && !hasToldOfWait.getAndSet(true)) {
        QueuedLogger.create()
            .log(
                Level.INFO,
                call.description
                    + " still waits for the end of its caller, "
                    + caller.description
                    + ", which holds the lock "
                    + lock.name
                    + " and must not await it");
      }
    }
  }

  /** Takes the end of a call, whether it has run or not. It may be repeated. */
  @SuppressWarnings("FutureReturnValueIgnored") // An executor's thread waits in finish.
  void remove(AsyncCall call) {
    GuardedCall part;
    try (var _ = lock.runs().enter()) {
      running.remove(call);
      dequeue(call);
      part = call.part;
    }
    if (part != null) {
      part.finish(null);
    }
    hold.settle();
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
    if (isFreed) {
      waiting.stream().filter(call -> call.hasThread).toList().forEach(this::begin);
    } else if (isNextDue && !waiting.isEmpty() && first().hasThread) {
      begin(first());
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
    call.due.complete(null);
  }

  /** Not under the monitor, since a drain goes on in it. */
  void deliver() {
    List<CompletableFuture<Void>> ended;
    try (var _ = lock.runs().enter()) {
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

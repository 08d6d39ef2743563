package io.election.tasks;

import io.election.api.NotLeaderException.Reason;
import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs the asynchronous calls without a result that the calls of one {@link NameHold} have made.
 * Each waits for the hold's other calls, for its transaction, and for earlier such calls (rule
 * O11). The monitor of the {@link NameLock} guards it.
 */
public final class AsyncQueue {

  /** The place of one call in the queue. */
  private static final class Turn {
    final CompletableFuture<Void> due = new CompletableFuture<>();

    /** Keeps the name and the drains waiting. Null if the hold had ended before the call came. */
    @Nullable GuardedCall keeper;
  }

  private final NameHold hold;
  private final NameLock lock;
  private final Queue<Turn> waiting = new ArrayDeque<>();
  private int running;
  private boolean isParallel;
  private volatile long progressNanos;

  AsyncQueue(NameHold hold) {
    this.hold = hold;
    this.lock = hold.lock;
  }

  /**
   * Blocks the executor's thread until it is the call's turn, and then runs it.
   *
   * @param caller the call that has made it, which holds a name or has held one
   */
  public static <T extends @Nullable Object> T inTurn(
      GuardedCall caller, String description, Callable<T> call) throws Exception {
    AsyncQueue queue = Objects.requireNonNull(caller.hold()).asyncCalls;
    Turn turn = new Turn();
    try {
      queue.add(turn, caller, description);
      queue.await(turn, description);
    } catch (InterruptedException interrupted) {
      if (turn.keeper != null && caller.lease instanceof ClaimedRun run) {
        run.losePart();
      }
      queue.remove(turn);
      Thread.currentThread().interrupt();
      throw CallDenial.of(description, "its thread was interrupted", Reason.STOPPING).failure();
    } catch (RuntimeException | Error failure) {
      queue.remove(turn);
      throw failure;
    }
    try {
      return caller.includePart(call);
    } finally {
      queue.remove(turn);
    }
  }

  private void add(Turn turn, GuardedCall caller, String description) {
    synchronized (lock.runs()) {
      if (hold.goesOn()) {
        turn.keeper = caller.inner(Objects.requireNonNull(caller.election), description);
      }
      if (waiting.isEmpty()) {
        noteProgress();
      }
      waiting.add(turn);
    }
    if (!caller.outermost.hasEnded()) {
      caller.outermost.onEnd(this::noteProgress);
    }
    hold.settle();
  }

  private void noteProgress() {
    progressNanos = lock.campaign.nanos();
  }

  private void await(Turn turn, String description) throws InterruptedException {
    while (!DirectCall.endsWithin(turn.due, patienceNanos())) {
      if (patienceNanos() <= 0) {
        giveUpOrder(description);
      }
    }
  }

  private long patienceNanos() {
    return progressNanos + lock.campaign.leaseNanos() - lock.campaign.nanos();
  }

  /** The work ahead may wait for one of these calls, as on a latch. */
  private void giveUpOrder(String description) {
    synchronized (lock.runs()) {
      if (!isParallel) {
        QueuedLogger.create()
            .log(
                Level.WARNING,
                description
                    + " has waited a ttl for its caller or an earlier @Async call, and now runs beside them, although they share the lock "
                    + lock.name
                    + "; call it last, or set election.parallel-async-calls=true if they may overlap");
      }
      isParallel = true;
    }
    hold.settle();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // An executor's thread waits in finish.
  private void remove(Turn turn) {
    synchronized (lock.runs()) {
      waiting.remove(turn);
      running -= turn.due.isDone() ? 1 : 0;
    }
    if (turn.keeper != null) {
      turn.keeper.finish(null);
    }
    hold.settle();
  }

  /**
   * Begins the calls whose turn has come.
   *
   * @param isIdle whether the hold has no other work
   * @param isFreed whether it excludes nothing any more
   */
  void advance(boolean isIdle, boolean isFreed) {
    while (!waiting.isEmpty() && (isParallel || isFreed || (isIdle && running == 0))) {
      Turn next = waiting.remove();
      if (next.keeper != null) {
        hold.attach(next.keeper);
      }
      running++;
      noteProgress();
      next.due.complete(null);
    }
  }

  /** Returns whether a call waits that will run under the hold. */
  boolean keepsName() {
    return waiting.stream().anyMatch(turn -> turn.keeper != null);
  }
}

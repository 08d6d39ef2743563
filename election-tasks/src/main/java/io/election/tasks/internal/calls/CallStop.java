package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.api.thread.DaemonThreads;
import io.election.tasks.internal.work.LeaderCalls;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops one {@link GuardedCall} for an operator, at its time limit, at the application's stop,
 * after a lost lease, or for its subscriber. It interrupts the call's thread, or cancels its future
 * or publisher (rules R3, O8). Safe for use by any thread.
 */
public final class CallStop {
  private static final System.Logger LOG = QueuedLogger.create();

  /** The calls that have a thread, a future or a publisher. */
  private static final Set<CallStop> AT_WORK = ConcurrentHashMap.newKeySet();

  private final GuardedCall call;

  // Guarded by this, so that no interrupt reaches a thread that has left the call.
  private volatile @Nullable Thread thread;
  private @Nullable Runnable cancellation;
  private boolean clearsInterrupt;

  /** The number of scopes that its thread was in before. */
  private volatile int depth;

  private volatile boolean isStopped;
  private volatile boolean isCancelled;
  private volatile boolean wantsInterrupt;
  private volatile boolean hasTimedOut;
  private volatile boolean hasCancelledResult;

  /** The call whose body this one is. */
  volatile @Nullable GuardedCall owner;

  /** The call of several keys for which this one holds a key. */
  volatile @Nullable GuardedCall whole;

  private final AtomicBoolean hasToldOfStop = new AtomicBoolean();
  private final AtomicBoolean hasToldOfLoss = new AtomicBoolean();

  CallStop(GuardedCall call) {
    this.call = call;
  }

  // The reasons to stop

  /**
   * Stops each call of these elections, once. To be called after their last drain; otherwise a
   * framework would wait for the calls again, while the next leader works.
   */
  public static void stopAll(Set<Election> elections) {
    // No drain has waited for the calls of an election that the application implements.
    // An exclusive task inside a run reaches the run's election through another object.
    List<CallStop> drained =
        atWork(
            call ->
                call.awaitedBy != null
                    && (elections.contains(call.election)
                        || elections.contains(call.outermost.election))
                    && (call.lease instanceof ClaimedRun || !call.stop.isStopped()));
    for (GuardedCall call : drained.stream().map(each -> each.call.outermost).distinct().toList()) {
      if (call.stop.isFirstOfKeys(several -> several.hasToldOfStop)) {
        LOG.log(
            Level.INFO,
            "the application is stopping and no longer leads, so it interrupts "
                + call.description);
      }
      call.stop.isStopped = true;
      if (call.lease instanceof ClaimedRun run) {
        run.abandon();
      }
    }
    stop(drained, false);
  }

  /** A call of many keys logs each event once. */
  private boolean isFirstOfKeys(Function<CallStop, AtomicBoolean> hasTold) {
    GuardedCall several = whole;
    return several == null || !hasTold.apply(several.stop).getAndSet(true);
  }

  /** O8: stops the call and its inner calls, because an operator has freed its job or its name. */
  public void byOperator() {
    isStopped = true;
    List<CallStop> own = atWork(each -> each.outermost.equals(call));
    LeaderCalls awaitedBy = call.awaitedBy;
    if (awaitedBy != null && call.holdsName()) {
      // Each later release would report them again.
      awaitedBy.forget(call);
      own.forEach(each -> awaitedBy.forget(each.call));
    }
    stop(own, true);
  }

  /** J29: stops a run and its inner calls. No drain waits for them, since they may never end. */
  public void byTimeLimit() {
    isStopped = true;
    hasTimedOut = true;
    List<CallStop> own = atWork(each -> each.outermost.equals(call));
    stop(own, true);
    LeaderCalls awaitedBy = call.awaitedBy;
    if (awaitedBy != null) {
      awaitedBy.giveUp(hold -> hold instanceof GuardedCall each && each.outermost.equals(call));
    }
  }

  /** Returns whether it was stopped at its time limit. */
  public boolean hasTimedOut() {
    return hasTimedOut;
  }

  /** Returns whether a stop has cancelled a future or publisher of the call or of an inner one. */
  public boolean hasCancelledResult() {
    return hasCancelledResult;
  }

  /** O12: ends a call that its subscriber has cancelled after a delay, since its work may go on. */
  @SuppressWarnings("FutureReturnValueIgnored") // The subscriber awaits no result.
  public void bySubscriber(Duration delay) {
    if (call.hasEnded()) {
      return;
    } else if (call.lease instanceof ClaimedRun run && !call.isInner()) {
      run.losePart();
    }
    if (delay.isZero()) {
      call.finish(null);
      return;
    }
    isCancelled = true;
    CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
        .execute(call::end);
    Optional.ofNullable(call.hold()).ifPresent(NameHold::settle);
  }

  /** O12: a body counts as cancelled while its cancelled call lasts. */
  boolean isCancelled() {
    GuardedCall owning = owner;
    return isCancelled || (owning != null && owning.stop.isCancelled && !owning.hasEnded());
  }

  void interruptOnLoss() {
    wantsInterrupt = true;
    if (call.election != null && !call.lease.covers(call)) {
      interrupt();
    }
  }

  /**
   * Reacts if the lease has ended before the call, and returns whether nothing is left to watch.
   */
  boolean checkLease() {
    // In this order, since a drain releases the lease as soon as the call has ended.
    boolean isLost = call.leads() && !call.lease.covers(call) && !call.hasEnded();
    if (isLost && !call.isInner() && isFirstOfKeys(several -> several.hasToldOfLoss)) {
      LOG.log(
          Level.WARNING,
          call.description
              + " still runs, but its lease with token "
              + call.token()
              + " has ended; another replica may do the same work");
    }
    if (isLost) {
      interruptIfWanted();
    }
    return isLost || call.hasEnded();
  }

  /** An inner call may have begun during the drain, when nothing began to watch it. */
  private void interruptIfWanted() {
    Thread own = thread();
    List<CallStop> wanting =
        atWork(
            other ->
                other.stop.wantsInterrupt
                    && Objects.equals(call.election, other.election)
                    && own != null
                    && own.equals(other.stop.thread()));
    wanting.forEach(each -> each.wantsInterrupt = false);
    if (!wanting.isEmpty()) {
      interrupt();
    }
  }

  /** Returns whether the call was stopped, alone or with the call that it is a part of. */
  public boolean isStopped() {
    return call.outermost.stop.isStopped
        || call.lease.keys().stream().anyMatch(key -> key.stop.isStopped());
  }

  /** Returns whether its later parts are refused, and do not begin anew. */
  boolean wasCutShort() {
    return isStopped() || (call.lease instanceof ClaimedRun run && run.isAbandoned());
  }

  // The means to stop

  /**
   * Says how work is stopped that goes on without a thread.
   *
   * @param action cancels the future or the publisher; the call ends after it
   */
  public void onStop(Runnable action) {
    synchronized (this) {
      cancellation =
          () -> {
            try {
              action.run();
            } finally {
              call.end();
            }
          };
      AT_WORK.add(this);
    }
    call.onEnd(this::forgetCancellation);
    for (GuardedCall key : call.lease.keys()) {
      // A stop finds a call of several keys only through these.
      AT_WORK.add(key.stop);
      key.onEnd(key.stop::forgetCancellation);
    }
    if (isStopped()) {
      cancel();
    }
  }

  /** Lets a stop interrupt the calling thread, until the result is closed. */
  synchronized Registration enter() {
    thread = Thread.currentThread();
    depth = CallScope.depth();
    AT_WORK.add(this);
    if (hasTimedOut) {
      // The limit has passed on the way to this thread.
      clearsInterrupt = true;
      interrupt();
    }
    return this::leave;
  }

  private synchronized void leave() {
    thread = null;
    if (clearsInterrupt) {
      Thread.interrupted();
    }
    if (cancellation == null) {
      AT_WORK.remove(this);
    }
  }

  @Nullable Thread thread() {
    return thread;
  }

  /** Returns the thread that works for the call or for an inner call, if there is one. */
  public Optional<Thread> worker() {
    return atWork(each -> each.outermost.equals(call)).stream()
        .flatMap(each -> Stream.ofNullable(each.thread()))
        .findFirst();
  }

  /** Returns the calls at work that match, and of each thread the outer ones first. */
  private static List<CallStop> atWork(Predicate<GuardedCall> matches) {
    return AT_WORK.stream()
        .filter(each -> matches.test(each.call))
        .sorted((one, other) -> Integer.compare(one.depth, other.depth))
        .toList();
  }

  /**
   * Stops these calls, with one interrupt for each thread.
   *
   * @param goesOn whether the application goes on, so that no interrupt may outlast its call
   */
  private static void stop(List<CallStop> calls, boolean goesOn) {
    Set<Thread> interrupted = new HashSet<>();
    for (CallStop each : calls) {
      synchronized (each) {
        if (each.thread != null && interrupted.add(each.thread)) {
          each.clearsInterrupt = goesOn;
          each.interrupt();
        }
      }
      each.cancel();
    }
  }

  private synchronized void interrupt() {
    if (thread != null) {
      if (call.lease instanceof ClaimedRun run) {
        run.interrupted(thread);
      }
      thread.interrupt();
    }
  }

  /** A cancellation runs the application's code, which must not block the client or the driver. */
  private void cancel() {
    Runnable action;
    synchronized (this) {
      action = cancellation;
      forgetCancellation();
    }
    if (action != null) {
      call.outermost.stop.hasCancelledResult = true;
      DaemonThreads.withoutInheritedValues("election-call-stop", action).start();
    }
    GuardedCall several = whole;
    if (several != null) {
      several.stop.cancel();
    }
  }

  private synchronized void forgetCancellation() {
    cancellation = null;
    if (thread == null) {
      AT_WORK.remove(this);
    }
  }
}

package io.election.quarkus.runtime;

import io.election.api.LeaderCall;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.quarkus.internal.ElectionBeans;
import io.smallrye.common.vertx.ContextLocals;
import io.smallrye.common.vertx.VertxContext;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The running firings of scheduled methods that are no jobs. By default, a stop waits for those
 * whose method has ever asked for a lock, and then refuses locks to all of them (rule O10). With
 * {@link AwaitedMethods#ALL}, each firing only keeps the locks from ending. Safe for use by any
 * thread.
 */
final class PlainFirings {

  private static final String IN_CONTEXT = Firing.class.getName();

  private final ElectionBeans beans;
  private final boolean awaitsAll;

  // Guarded by this.
  private final Set<String> lockingMethods = new HashSet<>();
  private final Set<Firing> running = new HashSet<>();
  private final Set<String> warned = new HashSet<>();
  private boolean isClosed;

  /** The firings that a stop waits for. Each value keeps the locks from ending. */
  private final Map<Firing, CompletableFuture<Void>> awaited = new HashMap<>();

  private final class Firing {
    private final String method;

    Firing(String method) {
      this.method = method;
    }

    boolean admitsLock() {
      return admit(this);
    }
  }

  PlainFirings(ElectionBeans beans, AwaitedMethods choice) {
    this.beans = beans;
    this.awaitsAll = choice == AwaitedMethods.ALL;
  }

  /** Runs a firing, which lasts until its result has ended. */
  CompletionStage<Void> run(String method, Callable<CompletionStage<Void>> invocation)
      throws Exception {
    Firing firing = new Firing(method);
    if (VertxContext.isOnDuplicatedContext()) {
      // The firing has this context to itself, and the later steps of a Uni run in it.
      ContextLocals.put(IN_CONTEXT, firing);
    }
    begin(firing);
    try (CallScope scope = CallScope.enter(firing)) {
      CompletionStage<Void> result = invocation.call();
      result.whenComplete((nothing, failure) -> end(firing));
      return result;
    } catch (Exception | Error failure) {
      end(firing);
      throw failure;
    }
  }

  private synchronized void begin(Firing firing) {
    running.add(firing);
    awaitIfChosen(firing);
  }

  private void awaitIfChosen(Firing firing) {
    if (awaitsAll || (!isClosed && lockingMethods.contains(firing.method))) {
      awaited.computeIfAbsent(firing, first -> beans.beginPlainFiring());
    }
  }

  private void end(Firing firing) {
    CompletableFuture<Void> hold;
    synchronized (this) {
      running.remove(firing);
      hold = awaited.remove(firing);
      notifyAll();
    }
    if (hold != null) {
      hold.complete(null);
    }
  }

  /** Returns whether a running firing must see a paused scheduler before the observers. */
  synchronized boolean needsEarlyPause() {
    return !awaitsAll && !awaited.isEmpty();
  }

  /** Notes that the calling thread asks for a lock, and returns false if a stop refuses it that. */
  static boolean admitsLock() {
    return CallScope.all(Firing.class).stream()
        .findFirst()
        .or(
            () ->
                VertxContext.isOnDuplicatedContext()
                    ? ContextLocals.get(IN_CONTEXT)
                    : Optional.empty())
        .map(Firing::admitsLock)
        .orElse(true);
  }

  private synchronized boolean admit(Firing firing) {
    if (!running.contains(firing)) {
      // A task has inherited the context, and has outlasted the firing.
      return true;
    }
    if (lockingMethods.add(firing.method)) {
      running.forEach(this::awaitIfChosen);
    }
    // Work that has begun under a lock goes on.
    return !isClosed || LeaderCall.find().isPresent();
  }

  /**
   * Waits for the firings that take locks, but leaves the observers time for their own locks.
   *
   * @param beginStop runs first, unless no method has ever asked for a lock
   */
  void close(Runnable beginStop) {
    if (awaitsAll) {
      return;
    }
    synchronized (this) {
      if (lockingMethods.isEmpty()) {
        isClosed = true;
        return;
      }
    }
    beginStop.run();
    Duration time = beans.lockTimeLeft();
    Map<Firing, CompletableFuture<Void>> left;
    synchronized (this) {
      awaitEnd(time.dividedBy(5).multipliedBy(4));
      isClosed = true;
      if (!time.isZero()) {
        warn(
            awaited.keySet(),
            " has held up the stop, and gets no further lock; let it return when Scheduler.isRunning() is false, raise election.drain-timeout, or set election.await-scheduled-methods=all if an observer ends it");
      }
      // They may still have to note the result of their last lock.
      awaitEnd(time.dividedBy(10));
      left = Map.copyOf(awaited);
    }
    left.values().forEach(hold -> hold.complete(null));
  }

  private void awaitEnd(Duration timeout) {
    long since = System.nanoTime();
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
    try {
      while (!awaited.isEmpty() && System.nanoTime() - since < nanos) {
        TimeUnit.NANOSECONDS.timedWait(this, nanos - (System.nanoTime() - since));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Prepares the end of the locks for the firings that have outlasted the observers. */
  void afterObservers(Runnable pause) {
    Set<Firing> left;
    synchronized (this) {
      left = Set.copyOf(running);
    }
    if (left.isEmpty() || !beans.usesLocks()) {
      return;
    }
    if (awaitsAll) {
      // A firing that began while the stop waits for another one would lose its locks halfway.
      pause.run();
    } else {
      warn(
          left,
          " still runs after the observers of ShutdownEvent, so it gets no lock and Quarkus may interrupt it; if it must finish, wait for it in an observer, or set election.await-scheduled-methods=all");
    }
  }

  private synchronized void warn(Set<Firing> firings, String text) {
    for (Firing firing : firings) {
      if (warned.add(firing.method)) {
        QueuedLogger.create().log(Level.WARNING, firing.method + text);
      }
    }
  }
}

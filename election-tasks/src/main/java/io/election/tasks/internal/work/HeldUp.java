package io.election.tasks.internal.work;

import io.election.api.LeaderCall;
import io.election.api.Registration;
import io.election.api.thread.CallScope;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The result of a hand-over, which waits for the application's work (rule R2). A thread that does
 * such work and waits for the result would wait for itself, so the hand-over does not wait for that
 * work for as long as the thread waits here (rule R3).
 *
 * @param <T> what comes of it
 */
public final class HeldUp<T> extends CompletableFuture<T> {

  private static final ThreadLocal<Set<Work>> WORK =
      ThreadLocal.withInitial(ConcurrentHashMap::newKeySet);

  /** Creates a result that is not complete. */
  public HeldUp() {}

  /** A task or a listener that a thread runs. */
  @FunctionalInterface
  interface Work {
    /** Its thread begins to wait for a hand-over, or goes on after it. Called by that thread. */
    void waitsForHandOver(boolean waits);
  }

  /**
   * The calling thread begins work.
   *
   * @return ends the work; for any thread to call
   */
  static Registration begin(Work begun) {
    Set<Work> work = WORK.get();
    work.add(begun);
    return () -> work.remove(begun);
  }

  /** Whether the calling thread has begun work and not ended it. */
  static boolean isAtWork() {
    return !WORK.get().isEmpty() || LeaderCall.find().isPresent();
  }

  private Registration waiting() {
    if (isDone()) {
      return () -> {};
    }
    setWaiting(true);
    return () -> setWaiting(false);
  }

  private static void setWaiting(boolean waits) {
    WORK.get().forEach(work -> work.waitsForHandOver(waits));
    CallScope.all(DrainHold.class).forEach(call -> call.waitsForHandOver(waits));
  }

  /** What hangs on the result is waited for in the same way. */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new HeldUp<>();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    try (Registration waiting = waiting()) {
      return super.get();
    }
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    try (Registration waiting = waiting()) {
      return super.get(timeout, unit);
    }
  }

  @Override
  public T join() {
    try (Registration waiting = waiting()) {
      return super.join();
    }
  }
}

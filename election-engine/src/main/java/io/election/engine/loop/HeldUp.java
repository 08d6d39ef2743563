package io.election.engine.loop;

import io.election.api.Registration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The result of something that waits for the application's work, a hand-over (rule H1). A thread
 * that does such work and waits for the result here would wait for itself, so what it does is let
 * go.
 *
 * @param <T> what comes of it
 */
final class HeldUp<T> extends CompletableFuture<T> {

  private static final ThreadLocal<Set<Runnable>> WORK =
      ThreadLocal.withInitial(ConcurrentHashMap::newKeySet);

  /**
   * The calling thread begins work that holds a hand-over up.
   *
   * @param letGo called if it waits for one before the work has ended
   * @return ends the work; for any thread to call
   */
  static Registration begin(Runnable letGo) {
    Set<Runnable> work = WORK.get();
    work.add(letGo);
    return () -> work.remove(letGo);
  }

  /** Whether the calling thread does such work. */
  static boolean isWorking() {
    return !WORK.get().isEmpty();
  }

  private static void letGo() {
    WORK.get().forEach(Runnable::run);
  }

  /** What hangs on the result is waited for in the same way. */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new HeldUp<>();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    letGo();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    letGo();
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    letGo();
    return super.join();
  }
}

package io.election.layers.calls;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The work of one call in a {@link NeighbourTable}. The locked method takes it as an argument and
 * runs it. It ignores interrupts, as a statement of JDBC does.
 */
public final class Body implements Runnable {

  /** Counts the bodies of one row that run at once. The attempts of one call count as one. */
  static final class Counter {
    private final List<Body> inside = new ArrayList<>();
    private final Duration stay;
    private long most;

    /** Each body stays for this time, so that a call without the lock would meet it. */
    Counter(Duration stay) {
      this.stay = stay;
    }

    synchronized void enter(Body body) {
      inside.add(body);
      most = Math.max(most, inside.stream().distinct().count());
    }

    synchronized void leave(Body body) {
      inside.remove(body);
    }

    synchronized boolean isEmpty() {
      return inside.isEmpty();
    }

    synchronized long most() {
      return most;
    }
  }

  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final AtomicInteger attempts = new AtomicInteger();
  private final Counter counter;
  private final Race race;
  private final Runnable firstStep;

  Body(Counter counter) {
    this(counter, new Race(Race.Order.UNFORCED), () -> {});
  }

  Body(Counter counter, Race race, Runnable firstStep) {
    this.counter = counter;
    this.race = race;
    this.firstStep = firstStep;
  }

  /** Returns its race with the return of its call. */
  public Race race() {
    return race;
  }

  /** Completes when its first attempt has ended. */
  public CompletableFuture<?> ended() {
    return ended.copy();
  }

  /** Works on this thread. */
  @Override
  public void run() {
    start().join();
  }

  /** Begins the work, which ends with the result. */
  public CompletableFuture<Void> start() {
    return startUntil(CompletableFuture.completedFuture(true));
  }

  /** Works on this thread, and fails at the end of its first attempt. */
  public void failOnce() {
    run();
    if (attempts() == 1) {
      throw new IllegalStateException("the first attempt fails");
    }
  }

  /** Works on this thread until after its caller has got an answer, such as a timeout. */
  public void outlastCaller() {
    startOutlastingCaller().join();
  }

  /** Begins such work, which ends with the result. */
  public CompletableFuture<Void> startOutlastingCaller() {
    return startUntil(race.returned());
  }

  /** Returns how often the work has begun. */
  public int attempts() {
    return attempts.get();
  }

  CompletableFuture<Void> startUntil(CompletableFuture<?> condition) {
    race.bodyBegins();
    firstStep.run();
    counter.enter(this);
    attempts.incrementAndGet();
    return condition
        .thenRunAsync(
            () -> {},
            CompletableFuture.delayedExecutor(
                counter.stay.toMillis(), TimeUnit.MILLISECONDS, task -> new Thread(task).start()))
        .whenComplete((nothing, failure) -> counter.leave(this))
        .whenComplete((nothing, failure) -> ended.complete(true))
        .copy();
  }
}

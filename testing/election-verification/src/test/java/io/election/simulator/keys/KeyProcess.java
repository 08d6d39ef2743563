package io.election.simulator.keys;

import static io.election.simulator.keys.KeyWorld.MILLISECOND;
import static io.election.simulator.keys.KeyWorld.TTL;

import io.election.api.lease.LeaseException;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.calls.SeveralKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The clock, threads and requests of one replica. A fault can strike around each request. */
final class KeyProcess implements SeveralKeys.Waiter {
  final KeyWorld world;

  /** Each runs once, in the task that is about to send a request of this kind. */
  final Map<String, Runnable> before = new HashMap<>();

  /** The number of requests of each kind. */
  final Map<String, Integer> requests = new HashMap<>();

  /** The chance of each kind of fault at a request. */
  double faults;

  /** Whether the clock stands still during a freeze. */
  boolean stopsClock;

  /** The time that a slow server adds to each answer. */
  long extraLatency;

  boolean isDead;

  private final double rate;
  private long frozenUntil;
  private long stoppedNanos;

  KeyProcess(KeyWorld world) {
    this.world = world;
    this.rate = world.random.nextDouble(0.98, 1.02);
  }

  @Override
  public long nanos() {
    return (long)
        (((stopsClock ? Math.max(world.now, frozenUntil) : world.now) - stoppedNanos) * rate);
  }

  /** Runs an action later, when the process is not frozen. */
  void after(long nanos, Runnable action) {
    world.after(
        nanos,
        () -> {
          if (world.now < frozenUntil) {
            after(frozenUntil - world.now, action);
          } else if (!isDead) {
            action.run();
          }
        });
  }

  void spawn(Runnable task) {
    after(0, () -> world.start(task));
  }

  /** Stops the calling task alone. */
  void sleep(long nanos) {
    world.suspend(resume -> after(nanos, resume));
  }

  /** Stops all tasks. */
  void freeze(long nanos) {
    frozenUntil = world.now + nanos;
    stoppedNanos += stopsClock ? nanos : 0;
    sleep(0);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A call without an answer fails the trial.
  <T> T await(CompletableFuture<T> answer) {
    world.suspend(resume -> answer.thenRun(() -> after(0, resume)));
    return answer.join();
  }

  @Override
  public boolean mayWait(NameLock lock) {
    return true;
  }

  @Override
  public GuardedCall answer(DirectCall key) {
    return await(key.answer());
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The action does not fail.
  public boolean endsWithin(CompletableFuture<?> future, long nanos) {
    CompletableFuture<Boolean> isInTime = new CompletableFuture<>();
    future.thenRun(() -> isInTime.complete(true));
    after(Math.max(0, nanos), () -> isInTime.complete(false));
    return await(isInTime);
  }

  /** Runs one atomic statement at the server, and blocks the calling task. */
  <T> T ask(String kind, Supplier<T> statement) throws LeaseException {
    requests.merge(kind, 1, Integer::sum);
    approach(kind);
    // A statement that is given up runs at once, late or never. Late ones need sound clocks.
    boolean isGivenUp = strikes();
    long delay = isGivenUp && !stopsClock && world.random.nextBoolean() ? pause() : latency();
    AtomicReference<T> result = new AtomicReference<>();
    if (!isGivenUp || world.random.nextInt(3) > 0) {
      world.after(delay, () -> result.set(statement.get()));
    }
    sleep(
        isGivenUp
            ? world.random.nextLong(5 * MILLISECOND, TTL / 2)
            : delay + latency() + extraLatency);
    mayPause();
    if (isGivenUp) {
      throw new LeaseException("no answer", null);
    }
    return Objects.requireNonNull(result.get());
  }

  /** Runs what a trial has planned before this kind of request, or else may pause. */
  void approach(String kind) {
    Objects.requireNonNullElse(before.remove(kind), this::mayPause).run();
  }

  void mayPause() {
    if (strikes()) {
      freeze(pause());
    } else if (strikes()) {
      sleep(pause());
    }
  }

  private boolean strikes() {
    return world.random.nextDouble() < faults;
  }

  private long pause() {
    return world.random.nextLong(world.random.nextBoolean() ? TTL : 5 * TTL);
  }

  private long latency() {
    return world.random.nextLong(MILLISECOND / 10, 2 * MILLISECOND);
  }
}

package io.election.simulator.jobs;

import io.election.tasks.internal.JobPlatform;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;

/** The clocks and threads of one replica, which can freeze or die between any two steps. */
final class SimulatedProcess implements JobPlatform {

  long skew;
  long nanosPerMilli = 1_000_000;
  long frozenUntil;
  boolean isDead;
  int calls;

  private final JobWorld world;
  private final String name;

  SimulatedProcess(JobWorld world, String name) {
    this.world = world;
    this.name = name;
  }

  @Override
  public long nanos() {
    return world.now * nanosPerMilli;
  }

  @Override
  public Instant wall() {
    return Instant.ofEpochMilli(millis());
  }

  long millis() {
    return world.now + skew;
  }

  void later(long delay, Runnable action) {
    world.after(
        delay,
        () -> {
          if (world.now < frozenUntil) {
            // Threads wake in any order.
            later(frozenUntil - world.now + world.random.nextLong(3), action);
          } else if (!isDead) {
            action.run();
          }
        });
  }

  @Override
  public Runnable loop(String thread, LongSupplier step) {
    return new Loop(step);
  }

  private final class Loop implements Runnable {
    private final LongSupplier step;
    private long turn;
    private boolean isWoken;

    Loop(LongSupplier step) {
      this.step = step;
    }

    @Override
    public void run() {
      if (!isWoken) {
        isWoken = true;
        plan(0);
      }
    }

    private void plan(long delay) {
      long planned = ++turn;
      later(
          delay,
          () -> {
            if (planned == turn) {
              isWoken = false;
              long nanos = step.getAsLong();
              if (!isWoken && nanos != UNTIL_WOKEN) {
                plan((nanos + nanosPerMilli - 1) / nanosPerMilli);
              }
            }
          });
    }
  }

  /** A call that was sent reaches the server even if its sender dies. */
  @Override
  public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    world.require(++calls <= world.store.concurrency + 1, "the calls exceed the store's limit");
    world.after(
        world.store.latency(),
        () -> {
          Runnable complete = serve(work, answer);
          later(
              world.store.latency() + world.store.takeDelay(),
              () -> {
                calls--;
                complete.run();
                whenDone.run();
              });
        });
    return answer;
  }

  private static <T> Runnable serve(Callable<T> work, CompletableFuture<T> answer) {
    try {
      T result = work.call();
      return () -> answer.complete(result);
    } catch (Exception failure) {
      return () -> answer.completeExceptionally(failure);
    }
  }

  @Override
  public void log(Level level, String text, Throwable cause) {
    if (cause != null) {
      throw new AssertionError(text + ": " + cause, cause);
    }
    world.log.add(text);
    world.trace(() -> name + " logs: " + text);
  }
}

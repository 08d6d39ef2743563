package io.election.simulator.keys;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time for code that blocks. Each task has a thread, but only one runs at a time, so a task
 * can stop in the middle of the product's code and a seed still repeats the run.
 */
final class KeyWorld implements AutoCloseable {
  static final long MILLISECOND = 1_000_000;
  static final long TTL = 1_000 * MILLISECOND;

  final SplittableRandom random;
  long now;

  private final PriorityQueue<Event> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Semaphore yielded = new Semaphore(0);
  private final List<Semaphore> suspended = new ArrayList<>();
  private long events;
  private boolean isClosed;
  private @Nullable Throwable failure;

  private record Event(long at, long order, Runnable action) {}

  /** Unwinds the tasks that are left at the end. */
  private static final class Ended extends Error {
    private static final long serialVersionUID = 1L;
  }

  KeyWorld(long seed) {
    random = new SplittableRandom(seed);
  }

  void after(long nanos, Runnable action) {
    agenda.add(new Event(now + nanos, events++, action));
  }

  /** Runs a task until it first suspends itself. For an action of the agenda. */
  void start(Runnable task) {
    threads.execute(
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error thrown) {
            failure = thrown;
          } finally {
            yielded.release();
          }
        });
    yielded.acquireUninterruptibly();
  }

  /**
   * Stops the calling task.
   *
   * @param planner gets what resumes the task, and puts that on the agenda at most once
   */
  void suspend(Consumer<Runnable> planner) {
    if (!isClosed) {
      Semaphore turn = new Semaphore(0);
      suspended.add(turn);
      planner.accept(() -> resume(turn));
      yielded.release();
      turn.acquireUninterruptibly();
    }
    if (isClosed) {
      throw new Ended();
    }
  }

  private void resume(Semaphore turn) {
    suspended.remove(turn);
    turn.release();
    yielded.acquireUninterruptibly();
  }

  /** Lets time pass, and throws the first failure of a task. */
  void pass(long nanos) {
    long until = now + nanos;
    while (!agenda.isEmpty() && Objects.requireNonNull(agenda.peek()).at() <= until) {
      Event next = agenda.remove();
      now = next.at();
      next.action().run();
      if (failure instanceof AssertionError violation) {
        throw violation;
      } else if (failure != null) {
        throw new IllegalStateException("a task has failed", failure);
      }
    }
    now = until;
  }

  void require(boolean condition, String violation) {
    if (!condition) {
      throw new AssertionError(violation + " (at " + now / MILLISECOND + " ms)");
    }
  }

  @Override
  public void close() {
    isClosed = true;
    List.copyOf(suspended).forEach(this::resume);
    threads.shutdown();
  }
}

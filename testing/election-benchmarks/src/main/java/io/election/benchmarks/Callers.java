package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The threads that take locks in the benchmarks of calls, locks and keys. */
final class Callers {

  static final int THREADS = 8;
  static final ExecutorService POOL = Executors.newCachedThreadPool();

  private static final long BUSY_TASK_NANOS = MILLISECONDS.toNanos(10);

  private Callers() {}

  static void require(boolean condition, String failure) {
    if (!condition) {
      throw new IllegalStateException(failure);
    }
  }

  /** Repeats a call on each thread for a time, and returns how often it ran on each. */
  static List<Integer> repeat(long nanos, IntPredicate call) throws Exception {
    return repeat(THREADS, nanos, call);
  }

  static List<Integer> repeat(int threads, long nanos, IntPredicate call) throws Exception {
    long endNanos = System.nanoTime() + nanos;
    List<Callable<Integer>> loops = new ArrayList<>();
    IntStream.range(0, threads)
        .forEach(
            thread ->
                loops.add(
                    () -> {
                      int runs = 0;
                      while (endNanos - System.nanoTime() > 0) {
                        // A call that waits until the others have stopped does not count.
                        runs += call.test(thread) && endNanos - System.nanoTime() > 0 ? 1 : 0;
                      }
                      return runs;
                    }));
    List<Integer> runs = new ArrayList<>();
    for (Future<Integer> loop : POOL.invokeAll(loops)) {
      runs.add(loop.get());
    }
    return runs;
  }

  /** Has each thread repeat a task of 10 ms under one name, and returns the calls a second. */
  static double contend(
      long nanos, String name, IntFunction<LockReplica> replicaOf, AtomicLong longestWaitNanos)
      throws Exception {
    AtomicInteger running = new AtomicInteger();
    List<Integer> runs =
        repeat(
            nanos,
            thread -> {
              long began = System.nanoTime();
              Runnable task =
                  () -> {
                    longestWaitNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
                    require(running.incrementAndGet() == 1, "two calls overlap");
                    pause(BUSY_TASK_NANOS);
                    running.decrementAndGet();
                  };
              require(replicaOf.apply(thread).call(name, task), "a call that waits was refused");
              return true;
            });
    return sum(runs) * 1e9 / nanos;
  }

  static int sum(List<Integer> runs) {
    return runs.stream().mapToInt(Integer::intValue).sum();
  }

  /** A thread that has waited for a lock may still have a permit, which ends a park at once. */
  static void pause(long nanos) {
    long endNanos = System.nanoTime() + nanos;
    while (endNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(endNanos - System.nanoTime());
    }
  }
}

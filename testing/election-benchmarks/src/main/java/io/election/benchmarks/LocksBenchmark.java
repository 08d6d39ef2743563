package io.election.benchmarks;

import static io.election.benchmarks.Callers.pause;
import static io.election.benchmarks.Callers.repeat;
import static io.election.benchmarks.Callers.require;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Measures a lock on each engine, beside Curator's mutex and PostgreSQL's advisory lock. The
 * contenders take turns.
 */
final class LocksBenchmark {

  private static final Logger LOG = Logger.getLogger("io.election");
  private static final long TASK_NANOS = MILLISECONDS.toNanos(20);
  private static final long SHORTEST_HOLD_NANOS = MILLISECONDS.toNanos(50);
  private static final long LONGEST_HOLD_NANOS = MILLISECONDS.toNanos(250);

  private final List<String> contenders;
  private final int rounds;
  private final long measureNanos;
  private final long warmUpNanos;

  private static final class Column {
    final LockContender contender;
    final Samples added = new Samples();
    final Samples handOvers = new Samples();
    final Samples rates = new Samples();
    final AtomicLong longestWaitNanos = new AtomicLong();

    Column(LockContender contender) {
      this.contender = contender;
    }
  }

  LocksBenchmark(BenchmarkOptions options) {
    contenders = options.choices("--contenders", LockContender.ALL, LockContender.ALL);
    rounds = options.number("--rounds", 3);
    measureNanos = SECONDS.toNanos(options.number("--seconds", 2));
    warmUpNanos = SECONDS.toNanos(options.number("--warm-up", 10));
    options.check();
    if (contenders.contains("kubernetes")) {
      Programs.require("kube-apiserver");
    }
  }

  void run() throws Exception {
    LOG.setLevel(Level.SEVERE);
    List<Column> columns = new ArrayList<>();
    try {
      for (String name : contenders) {
        LockContender contender = LockContender.start(name);
        columns.add(new Column(contender));
        warmUp(contender);
        Markdown.progress("warm-up", columns.size(), contenders.size());
      }
      for (int round = 1; round <= rounds; round++) {
        for (Column column : columns) {
          measureFreeLock(column);
          measureHandOvers(column);
          measureBusyLock(column);
        }
        Markdown.progress("round", round, rounds);
      }
      report(columns);
    } finally {
      columns.forEach(column -> column.contender.close());
    }
  }

  private static void call(LockReplica replica, String name, Runnable task) {
    require(replica.call(name, task), "a call that waits was refused");
  }

  /** The first call waits until the servers grant locks. */
  private void warmUp(LockContender contender) throws Exception {
    call(contender.ada(), "first", () -> {});
    repeat(warmUpNanos, thread -> contender.replicaOf(thread).call("warm-up-" + thread, () -> {}));
  }

  /** One caller pauses between its calls. An empty task would hide a slow release. */
  private void measureFreeLock(Column column) {
    AtomicLong taskNanos = new AtomicLong();
    Runnable task =
        () -> {
          long began = System.nanoTime();
          pause(TASK_NANOS);
          taskNanos.set(System.nanoTime() - began);
        };
    for (long start = System.nanoTime(); System.nanoTime() - start < measureNanos; ) {
      pause(TASK_NANOS);
      long began = System.nanoTime();
      call(column.contender.ada(), "free", task);
      column.added.add(Samples.millisSince(began + taskNanos.get()));
    }
  }

  /** From the end of one replica's task to the start of the other's. */
  private void measureHandOvers(Column column) throws Exception {
    for (long start = System.nanoTime(); System.nanoTime() - start < measureNanos; ) {
      // With a name of its own, no trial inherits the rest of rule O9.
      String name = "hand-over-" + column.handOvers.count();
      CompletableFuture<Void> begun = new CompletableFuture<>();
      AtomicLong endedNanos = new AtomicLong();
      Runnable holding =
          () -> {
            begun.complete(null);
            // Each release meets another phase of the waiting replica's polls.
            pause(ThreadLocalRandom.current().nextLong(SHORTEST_HOLD_NANOS, LONGEST_HOLD_NANOS));
            endedNanos.set(System.nanoTime());
          };
      Future<?> holder = Callers.POOL.submit(() -> call(column.contender.ada(), name, holding));
      begun.get(60, SECONDS);
      call(
          column.contender.bob(),
          name,
          () -> {
            require(endedNanos.get() != 0, "two calls overlap");
            column.handOvers.add(Samples.millisSince(endedNanos.get()));
          });
      holder.get();
    }
  }

  private void measureBusyLock(Column column) throws Exception {
    column.rates.add(
        Callers.contend(
            measureNanos, "busy", column.contender::replicaOf, column.longestWaitNanos));
  }

  private void report(List<Column> columns) {
    Markdown.table("measure | " + String.join(" | ", contenders));
    row("a free lock adds to a task of 20 ms, ms", columns, each -> millis(each.added));
    row("from a release to the waiting replica, ms", columns, each -> millis(each.handOvers));
    row(
        "calls of 10 ms a second, eight threads on one name",
        columns,
        each -> Markdown.format("%.0f", each.rates.median()));
    row(
        "the longest wait among those, ms",
        columns,
        each -> Markdown.format("%,.0f", each.longestWaitNanos.get() / 1e6));
  }

  private static String millis(Samples samples) {
    return Markdown.format(samples.median() < 10 ? "%.1f" : "%,.0f", samples.median());
  }

  private static void row(String measure, List<Column> columns, Function<Column, String> cell) {
    Markdown.row("%s | %s", measure, columns.stream().map(cell).collect(Collectors.joining(" | ")));
  }
}

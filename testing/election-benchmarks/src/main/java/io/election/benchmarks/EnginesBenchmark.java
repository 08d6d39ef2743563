package io.election.benchmarks;

import io.election.engines.Candidates;
import io.election.engines.Candidates.Reign;
import io.election.engines.Server;
import io.election.fixtures.servers.LocalHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the fail-over of two client processes, and their requests at rest, on each engine. */
final class EnginesBenchmark {

  private static final String ENGINES = "raft,etcd,jdbc,kubernetes";
  private static final Duration TTL = Duration.ofSeconds(5);

  private final List<String> engines;
  private final int trials;
  private final int idleSeconds;

  EnginesBenchmark(BenchmarkOptions options) {
    engines = options.choices("--engines", ENGINES, ENGINES);
    trials = options.number("--trials", 7);
    idleSeconds = options.number("--idle", 30);
    options.check();
  }

  private record Contestant(
      String engine, Server server, Candidates candidates, Samples crashes, Samples stops) {}

  void run() throws Exception {
    List<Contestant> all = new ArrayList<>();
    try {
      for (String engine : engines) {
        Contestant next =
            new Contestant(
                engine,
                Server.of(engine),
                new Candidates(engine, TTL),
                new Samples(),
                new Samples());
        all.add(next);
        next.candidates().start(next.server().ports());
        next.candidates().start(next.server().ports());
      }
      for (int trial = 0; trial < trials; trial++) {
        Markdown.progress("trial", trial + 1, trials);
        for (Contestant each : all) {
          each.crashes().add(gapMillis(each, "KILL", trial));
          each.stops().add(gapMillis(each, "TERM", trial));
        }
      }
      report(all);
    } finally {
      for (Contestant each : all) {
        each.candidates().close();
        each.server().close();
      }
    }
  }

  /** From the last moment at which one led to the first at which the next did. */
  private double gapMillis(Contestant contestant, String signal, int trial) throws Exception {
    Candidates candidates = contestant.candidates();
    // Each trial at another moment between two renewals.
    Reign before =
        candidates.awaitLeaderAt(System.nanoTime() + TTL.toNanos() / 3 * (trial + 1) / trials);
    LocalHost.signal(signal, before.leader().pid());
    Reign after = candidates.awaitLaterThan(before.token());
    candidates.start(contestant.server().ports());
    candidates.requireNeverTwo();
    return (double)
        TimeUnit.NANOSECONDS.toMillis(
            after.fromNanos() - candidates.reign(before.token()).untilNanos());
  }

  private void report(List<Contestant> all) throws InterruptedException {
    List<Long> before = all.stream().map(each -> each.server().requests()).toList();
    TimeUnit.SECONDS.sleep(idleSeconds);
    Markdown.table("engine | the leader is killed | the leader is shut down | requests a second");
    for (int index = 0; index < all.size(); index++) {
      Contestant each = all.get(index);
      Markdown.row(
          "`%s` | %s | %s | %.1f",
          each.engine(),
          spread(each.crashes()),
          spread(each.stops()),
          (each.server().requests() - before.get(index)) / (double) idleSeconds);
    }
  }

  private static String spread(Samples millis) {
    return Markdown.format(
        "%,.0f ms (%,.0f to %,.0f)", millis.median(), millis.quantile(0), millis.quantile(1));
  }
}

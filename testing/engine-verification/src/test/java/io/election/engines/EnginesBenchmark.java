package io.election.engines;

import io.election.engines.Candidates.Reign;
import io.election.fixtures.servers.LocalHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Prints the table of docs/reference/engines.md, where the command is, too. No build runs it by
 * itself.
 */
class EnginesBenchmark {

  private static final int TRIALS = Integer.getInteger("trials", 7);
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final int IDLE_SECONDS = 30;

  private record Contestant(
      String engine, Server server, Candidates candidates, List<Long> crashes, List<Long> stops) {}

  @Test
  void measure() throws Exception {
    List<Contestant> all = new ArrayList<>();
    try {
      for (String engine :
          System.getProperty("engines", "raft,etcd,jdbc,kubernetes").split(",", -1)) {
        Contestant next =
            new Contestant(
                engine,
                Server.of(engine),
                new Candidates(engine, TTL),
                new ArrayList<>(),
                new ArrayList<>());
        all.add(next);
        next.candidates().start(next.server().ports());
        next.candidates().start(next.server().ports());
      }
      for (int trial = 0; trial < TRIALS; trial++) {
        System.out.println("trial " + (trial + 1) + " of " + TRIALS);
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
  private static long gapMillis(Contestant contestant, String signal, int trial) throws Exception {
    Candidates candidates = contestant.candidates();
    // Each trial at another moment between two renewals.
    Reign before =
        candidates.awaitLeaderAt(System.nanoTime() + TTL.toNanos() / 3 * (trial + 1) / TRIALS);
    LocalHost.signal(signal, before.leader().pid());
    Reign after = candidates.awaitLaterThan(before.token());
    candidates.start(contestant.server().ports());
    candidates.requireNeverTwo();
    return TimeUnit.NANOSECONDS.toMillis(
        after.fromNanos() - candidates.reign(before.token()).untilNanos());
  }

  private static void report(List<Contestant> all) throws InterruptedException {
    List<Long> before = all.stream().map(each -> each.server().requests()).toList();
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    System.out.println(
        "| engine | the leader is killed | the leader is shut down | requests a second |");
    System.out.println("|---|---|---|---|");
    for (int index = 0; index < all.size(); index++) {
      Contestant each = all.get(index);
      System.out.printf(
          Locale.ROOT,
          "| `%s` | %s | %s | %.1f |%n",
          each.engine(),
          spread(each.crashes()),
          spread(each.stops()),
          (each.server().requests() - before.get(index)) / (double) IDLE_SECONDS);
    }
  }

  private static String spread(List<Long> millis) {
    List<Long> sorted = millis.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "%,d ms (%,d to %,d)",
        sorted.get(sorted.size() / 2),
        sorted.get(0),
        sorted.get(sorted.size() - 1));
  }
}

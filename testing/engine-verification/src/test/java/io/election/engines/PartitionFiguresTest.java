package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Real workers share partitions. The tests assert the counts of moves and that no partition has two
 * owners. They print the times, which need a quiet machine; {@code -Dpartitions.ttl=PT15S} suits a
 * busy one. {@code -Dpartitions.engines=raft,jdbc} chooses among the engines.
 */
@Tag("long")
@Timeout(900)
class PartitionFiguresTest {

  private static final Duration TTL = Duration.parse(System.getProperty("partitions.ttl", "PT5S"));
  private static final Duration CALM =
      Duration.parse(System.getProperty("partitions.calm", "PT10M"));

  private final List<LoggedProcess> running = new ArrayList<>();

  static Stream<String> engines() {
    String all = "raft,jdbc,etcd,kubernetes";
    return Stream.of(System.getProperty("partitions.engines", all).split(",", -1));
  }

  static Stream<String> enginesForLargeGroups() {
    return engines().filter(engine -> engine.equals("raft") || engine.equals("jdbc"));
  }

  @ParameterizedTest
  @MethodSource("enginesForLargeGroups")
  void fewPartitionsMove(String engine) throws Exception {
    try (Server server = Server.of(engine);
        PartitionWorkers workers = new PartitionWorkers(engine, TTL, server.ports(), 64, 1)) {
      start(workers, 8);

      int before = workers.moves();
      start(workers, 1);
      int ofJoin = workers.moves() - before;
      Duration afterStop = end(workers, running.get(8), "TERM");

      before = workers.moves();
      for (LoggedProcess old : List.copyOf(running)) {
        Duration gap = end(workers, old, "TERM");
        afterStop = gap.compareTo(afterStop) > 0 ? gap : afterStop;
        start(workers, 1);
      }
      int ofUpdate = workers.moves() - before;

      Duration afterKill = end(workers, running.get(0), "KILL");
      System.out.printf(
          "%s, ttl %d s: a join moves %d partitions, a rolling update %d; without an owner for %d ms"
              + " after a stop, for %d ms after a kill%n",
          engine, TTL.toSeconds(), ofJoin, ofUpdate, afterStop.toMillis(), afterKill.toMillis());

      workers.requireNeverTwo();
      // The newcomer gets the one larger share if a lower slot than all others is free.
      assertThat(ofJoin).isBetween(7, 8);
      assertThat(ofUpdate).isLessThanOrEqualTo(130);
    }
  }

  /** Each crash of the server comes while partitions are about to move. */
  @ParameterizedTest
  @MethodSource("engines")
  void noPartitionHasTwoOwnersUnderFaults(String engine) throws Exception {
    try (Server server = Server.of(engine);
        PartitionWorkers workers = new PartitionWorkers(engine, TTL, server.ports(), 24, 1)) {
      start(workers, 4);

      LoggedProcess frozen = running.get(0);
      end(workers, frozen, "STOP");
      frozen.signal("CONT");
      running.add(frozen);
      workers.awaitEven(running);

      signal(running.get(0), "KILL");
      crash(server);
      workers.awaitEven(running, TTL);

      frozen = running.get(0);
      signal(frozen, "STOP");
      running.add(workers.start());
      crash(server);
      workers.awaitEven(running, TTL);
      frozen.signal("CONT");
      running.add(frozen);
      workers.awaitEven(running);

      Duration afterStop = end(workers, running.get(0), "TERM");
      System.out.printf(
          "%s: %d ownerships under faults; without an owner for %d ms after a stop%n",
          engine, workers.moves(), afterStop.toMillis());
      workers.requireNeverTwo();
    }
  }

  /** Five processes have 20 workers each, since a small machine cannot start 100 JVMs. */
  @ParameterizedTest
  @MethodSource("enginesForLargeGroups")
  void largeGroupBecomesEvenAndStaysCalm(String engine) throws Exception {
    try (Server server = Server.of(engine);
        PartitionWorkers workers = new PartitionWorkers(engine, TTL, server.ports(), 1_000, 20)) {
      if (server instanceof Server.Database database) {
        // Each worker has a pool of its own, and the default is 100 connections.
        database.primary().ask("ALTER SYSTEM SET max_connections = 500");
        database.primary().restart();
      }
      long startNanos = System.nanoTime();
      start(workers, 5);
      int moves = workers.moves();
      System.out.printf(
          "%s, ttl %d s: 100 workers have even shares of 1,000 partitions after %d ms and %d moves%n",
          engine, TTL.toSeconds(), (System.nanoTime() - startNanos) / 1_000_000, moves);

      workers.awaitEven(running, CALM);

      workers.requireNeverTwo();
      assertThat(workers.moves() - moves).as("moves in %s of calm", CALM).isZero();
    }
  }

  private void start(PartitionWorkers workers, int processes) throws Exception {
    for (int process = 0; process < processes; process++) {
      running.add(workers.start());
    }
    workers.awaitEven(running);
  }

  private void signal(LoggedProcess worker, String signal) throws Exception {
    worker.signal(signal);
    running.remove(worker);
  }

  /** Returns how long a partition of this worker was without an owner. */
  private Duration end(PartitionWorkers workers, LoggedProcess worker, String signal)
      throws Exception {
    long sinceNanos = System.nanoTime();
    signal(worker, signal);
    workers.awaitEven(running);
    return workers.longestGapAfter(worker, sinceNanos);
  }

  private static void crash(Server server) {
    if (server instanceof Nodes nodes) {
      nodes.crashLeader();
    } else {
      server.kill();
      server.start();
    }
  }
}

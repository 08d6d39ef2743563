package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Eight real workers share 64 partitions through a join, a rolling update, a kill, a freeze and a
 * crash of the cluster's leader. It asserts the counts of moves, and prints the times, which need a
 * quiet machine. {@code -Dpartitions.ttl=PT15S} suits a busy one.
 */
@Tag("long")
@Timeout(900)
class PartitionFiguresTest {

  private static final Duration TTL = Duration.parse(System.getProperty("partitions.ttl", "PT5S"));
  private static final int WORKERS = 8;

  private final List<Process> running = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"raft", "jdbc"})
  void fewPartitionsMoveAndNoneHasTwoOwners(String engine) throws Exception {
    try (Server server = Server.of(engine);
        PartitionWorkers workers = new PartitionWorkers(engine, TTL, server.ports())) {
      while (running.size() < WORKERS) {
        running.add(workers.start());
      }
      workers.awaitEven(running);

      int before = workers.moves();
      Process newcomer = join(workers);
      int ofJoin = workers.moves() - before;
      Duration afterStop = end(workers, newcomer, "TERM");

      before = workers.moves();
      for (Process old : List.copyOf(running)) {
        Duration gap = end(workers, old, "TERM");
        afterStop = gap.compareTo(afterStop) > 0 ? gap : afterStop;
        join(workers);
      }
      int ofUpdate = workers.moves() - before;

      Duration afterKill = end(workers, running.get(0), "KILL");
      System.out.printf(
          "%s, ttl %d s: a join moves %d partitions, a rolling update %d; without an owner for %d ms"
              + " after a stop, for %d ms after a kill%n",
          engine, TTL.toSeconds(), ofJoin, ofUpdate, afterStop.toMillis(), afterKill.toMillis());

      Process frozen = running.get(0);
      end(workers, frozen, "STOP");
      LocalHost.signal("CONT", frozen.pid());
      running.add(frozen);
      if (server instanceof Nodes nodes) {
        nodes.killLeader();
      }
      workers.awaitEven(running);

      workers.requireNeverTwo();
      // The newcomer gets the one larger share if a lower slot than all others is free.
      assertThat(ofJoin).isBetween(7, 8);
      assertThat(ofUpdate).isLessThanOrEqualTo(130);
    }
  }

  private Process join(PartitionWorkers workers) throws Exception {
    Process newcomer = workers.start();
    running.add(newcomer);
    workers.awaitEven(running);
    return newcomer;
  }

  /** Returns how long a partition of this worker was without an owner. */
  private Duration end(PartitionWorkers workers, Process worker, String signal) throws Exception {
    long sinceNanos = System.nanoTime();
    LocalHost.signal(signal, worker.pid());
    running.remove(worker);
    workers.awaitEven(running);
    return workers.longestGapAfter(worker, sinceNanos);
  }
}

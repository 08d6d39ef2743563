package io.election.engines;

import io.election.api.Ownership;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process that shares partitions. For each that it owns, it prints the partition, the token, and
 * two times between which it found that it does.
 */
final class PartitionWorker {

  static final int COUNT = 64;
  private static final long PAUSE_MILLIS = 50;

  private PartitionWorker() {}

  /** Takes the engine, the ttl, and the ports of the server. */
  public static void main(String... arguments) throws SQLException, InterruptedException {
    List<Integer> ports = Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
    CandidateProcess.open(arguments[0], Duration.parse(arguments[1]), ports)
        .partitions("orders", COUNT)
        .run(PartitionWorker::work);
    Thread.currentThread().join();
  }

  private static void work(int partition, Ownership ownership) throws InterruptedException {
    try {
      while (true) {
        report(partition, ownership, "runs");
        Thread.sleep(PAUSE_MILLIS);
      }
    } finally {
      report(partition, ownership, "ends");
    }
  }

  private static void report(int partition, Ownership ownership, String state) {
    long before = System.nanoTime();
    if (!ownership.isLost()) {
      System.out.println(
          partition
              + " "
              + ownership.term()
              + " "
              + before
              + " "
              + System.nanoTime()
              + " "
              + state);
    }
  }
}

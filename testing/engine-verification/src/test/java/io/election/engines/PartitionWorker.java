package io.election.engines;

import io.election.api.Elections;
import io.election.api.Ownership;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process with workers that share partitions. Each worker has a client of its own. For each
 * partition that it owns, it prints its number, the partition, the token, and two times between
 * which it found that it does.
 */
final class PartitionWorker {

  private final int number;
  private final long pauseMillis;

  private PartitionWorker(int number, int partitions) {
    this.number = number;
    // A large group must not keep the machine busy with its reports.
    this.pauseMillis = Math.max(50, partitions / 2);
  }

  /**
   * Takes the engine, the ttl, the numbers of partitions and of workers, and the server's ports.
   */
  public static void main(String... arguments) throws SQLException, InterruptedException {
    Duration ttl = Duration.parse(arguments[1]);
    int partitions = Integer.parseInt(arguments[2]);
    List<Integer> ports = Stream.of(arguments).skip(4).map(Integer::valueOf).toList();
    for (int number = 0; number < Integer.parseInt(arguments[3]); number++) {
      String name = "worker-" + ProcessHandle.current().pid() + "-" + number;
      Elections client = CandidateProcess.open(arguments[0], name, ttl, ports);
      client.partitions("orders", partitions).run(new PartitionWorker(number, partitions)::work);
    }
    Thread.currentThread().join();
  }

  private void work(int partition, Ownership ownership) throws InterruptedException {
    try {
      while (true) {
        report(partition, ownership, "runs");
        Thread.sleep(pauseMillis);
      }
    } finally {
      report(partition, ownership, "ends");
    }
  }

  private void report(int partition, Ownership ownership, String state) {
    long before = System.nanoTime();
    if (!ownership.isLost()) {
      String times = before + " " + System.nanoTime();
      System.out.println(
          number + " " + partition + " " + ownership.term() + " " + times + " " + state);
    }
  }
}

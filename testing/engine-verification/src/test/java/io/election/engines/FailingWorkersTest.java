package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Partitions;
import io.election.client.LeasedElections;
import io.election.fixtures.LogLines;
import io.election.jdbc.JdbcElections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/** Real clients on PostgreSQL, with the default ttl, of which some cannot work. */
@Tag("long")
@Timeout(600)
class FailingWorkersTest {

  private static final int COUNT = 12;

  private final List<LeasedElections> clients = new ArrayList<>();
  private final LogLines log = LogLines.open();

  /** The token of each partition whose task works. */
  private final Map<Integer, Long> read = new ConcurrentHashMap<>();

  private Server server;
  private volatile Duration delay = Duration.ZERO;

  @BeforeEach
  void start() throws Exception {
    server = Server.of("jdbc");
  }

  @AfterEach
  void stop() throws Exception {
    delay = Duration.ZERO;
    clients.forEach(LeasedElections::close);
    server.close();
    log.close();
  }

  private LeasedElections open(LeasedElections.Builder builder) {
    LeasedElections client = builder.name("worker-" + clients.size()).open();
    clients.add(client);
    return client;
  }

  private LeasedElections open() throws SQLException {
    return open(CandidateProcess.on("jdbc", server.ports()));
  }

  private LeasedElections openDelayed() {
    PGSimpleDataSource source =
        new PGSimpleDataSource() {
          private static final long serialVersionUID = 1;

          @Override
          public Connection getConnection() throws SQLException {
            long endNanos = System.nanoTime() + delay.toNanos();
            while (System.nanoTime() < endNanos) {
              LockSupport.parkNanos(endNanos - System.nanoTime());
            }
            return super.getConnection();
          }
        };
    source.setUrl(
        "jdbc:postgresql://127.0.0.1:" + server.ports().get(0) + "/postgres?user=election");
    return open(JdbcElections.on(source));
  }

  private Partitions work(LeasedElections client, IntPredicate fails) {
    Partitions orders = client.partitions("orders", COUNT);
    orders.run(
        (partition, ownership) -> {
          if (fails.test(partition)) {
            throw new IllegalStateException("cannot read");
          }
          read.put(partition, ownership.term());
          try {
            new CountDownLatch(1).await();
          } finally {
            read.remove(partition, ownership.term());
          }
        });
    return orders;
  }

  private static void withinAMinute(String expected, BooleanSupplier condition)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .as(expected)
          .isLessThan(Duration.ofMinutes(1));
      Thread.sleep(50);
    }
    System.out.printf("%s after %d ms%n", expected, (System.nanoTime() - startNanos) / 1_000_000);
  }

  @Test
  void healthyWorkersTakeThePartitionsOfOneWhoseTasksThrow() throws Exception {
    work(open(), partition -> false);
    work(open(), partition -> false);
    withinAMinute("all are read", () -> read.size() == COUNT);

    Partitions sick = work(open(), partition -> true);

    withinAMinute(
        "healthy workers read all", () -> sick.failing().size() == 4 && read.size() == COUNT);
    assertThat(sick.status().trouble().orElseThrow()).contains("has left the group");
  }

  @Test
  void poisonPartitionMovesAlone() throws Exception {
    List<Partitions> workers = new ArrayList<>();
    for (int worker = 0; worker < 3; worker++) {
      workers.add(work(open(), partition -> partition == 1));
    }
    withinAMinute(
        "the shares are even",
        () ->
            workers.stream().allMatch(each -> each.mine().size() == 4) && read.size() == COUNT - 1);
    Map<Integer, Long> tokens = Map.copyOf(read);

    withinAMinute(
        "another worker has tried it",
        () -> workers.stream().filter(each -> each.failing().contains(1)).count() > 1);
    // Longer than an offer and an adoption last.
    Thread.sleep(90_000);

    assertThat(read).isEqualTo(tokens);
    assertThat(log.told())
        .anyMatch(line -> line.endsWith("the task keeps failing on partition 1"))
        .anyMatch(line -> line.contains("election orders/1: leader task"));
  }

  @Test
  void leaderWithSlowConnectionsLetsAnotherLead() throws Exception {
    Election slow = openDelayed().election("billing");
    slow.runAsLeader(leadership -> new CountDownLatch(1).await());
    withinAMinute("the first leads", slow::isLeader);
    Election healthy = open().election("billing");

    delay = Duration.ofMillis(1_900);

    withinAMinute("the healthy replica leads", healthy::isLeader);
    assertThat(log.told())
        .anyMatch(line -> line.contains("because the lease was renewed late"))
        .anyMatch(line -> line.contains("renewals keep coming too late"));
  }

  @Test
  void workerWithSlowConnectionsLeavesItsShareToAnother() throws Exception {
    Partitions slow = work(openDelayed(), partition -> false);
    Partitions healthy = work(open(), partition -> false);
    withinAMinute("both work", () -> slow.mine().size() == 6 && healthy.mine().size() == 6);

    delay = Duration.ofMillis(1_900);

    withinAMinute("the healthy worker owns all", () -> healthy.mine().size() == COUNT);
  }
}

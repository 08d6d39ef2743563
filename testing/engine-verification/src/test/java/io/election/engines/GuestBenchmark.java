package io.election.engines;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeadershipLost;
import io.election.client.LeasedElections;
import io.election.contracts.FaultyLink;
import io.election.fixtures.servers.PostgreSql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Prints the figures under "Many names" and "A locked row" in docs/reference/engines.md, which has
 * the command. No build runs it.
 */
class GuestBenchmark {

  private static final int WATCHED_SECONDS = Integer.getInteger("watched.seconds", 30);
  private static final int LOCKED_SECONDS = Integer.getInteger("locked.seconds", 300);
  private static final Logger LOG = Logger.getLogger("io.election");

  @BeforeAll
  static void logNoLineForEachName() {
    LOG.setLevel(Level.WARNING);
  }

  @Test
  void manyNames() throws Exception {
    System.out.println("| engine | round trip | wanted | led | led after | lost | trouble |");
    lead("jdbc", 10, 5_000);
    lead("etcd", 10, 5_000);
    lead("kubernetes", 40, 200);
    lead("kubernetes", 40, 3_000);
  }

  /** Watches one client from when it has all its names, or reports that it can take no more. */
  private static void lead(String engine, int roundTripMillis, int count) throws Exception {
    try (Server server =
            engine.equals("etcd") ? new Server.Etcd(Server.Etcd.started(1)) : Server.of(engine);
        FaultyLink link =
            new FaultyLink(server.ports().get(0), Duration.ofMillis(roundTripMillis));
        LeasedElections elections = Candidate.on(engine, List.of(link.port())).open()) {
      // This waits for the connection and the table.
      awaitLeadership(elections.election("first"));
      elections.leave("first");
      long begin = System.nanoTime();
      AtomicInteger lost = new AtomicInteger();
      List<Election> all =
          IntStream.range(0, count).mapToObj(n -> elections.election("shards/" + n)).toList();
      for (Election each : all) {
        each.subscribe(event -> lost.addAndGet(event instanceof LeadershipLost ? 1 : 0));
      }
      for (int second = 0; second < 120 && led(all) < count && !isFull(elections); second++) {
        SECONDS.sleep(1);
      }
      long seconds = NANOSECONDS.toSeconds(System.nanoTime() - begin);
      SECONDS.sleep(WATCHED_SECONDS);
      System.out.printf(
          Locale.ROOT,
          "| `%s` | %d ms | %,d | %,d | %d s | %d | %s |%n",
          engine,
          roundTripMillis,
          count,
          led(all),
          seconds,
          lost.get(),
          elections.trouble().orElse(""));
    }
  }

  private static void awaitLeadership(Election election) throws InterruptedException {
    assertThat(election.awaitLeadership(Duration.ofMinutes(1))).isPresent();
  }

  private static boolean isFull(LeasedElections elections) {
    return elections.trouble().filter(cause -> cause.contains("no further name")).isPresent();
  }

  private static long led(List<Election> elections) {
    return elections.stream().filter(Election::isLeader).count();
  }

  @Test
  void lockedRow() throws Exception {
    List<LeasedElections> replicas = new ArrayList<>();
    try (Server.Database server = new Server.Database();
        Connection operator = DriverManager.getConnection(server.primary().url("postgres"));
        Statement statement = operator.createStatement()) {
      AtomicInteger lost = new AtomicInteger();
      for (int replica = 0; replica < 3; replica++) {
        LeasedElections elections = Candidate.on("jdbc", server.ports()).open();
        replicas.add(elections);
        elections.election("billing");
        elections
            .election("other")
            .subscribe(event -> lost.addAndGet(event instanceof LeadershipLost ? 1 : 0));
        awaitLeadership(replicas.get(0).election("billing"));
      }
      IntSummaryStatistics before = sessions(server.primary(), 10);
      operator.setAutoCommit(false);
      statement.execute("UPDATE election_lease SET beat = beat + 1 WHERE name = 'billing'");
      IntSummaryStatistics firstHalf = sessions(server.primary(), LOCKED_SECONDS / 2);
      IntSummaryStatistics secondHalf = sessions(server.primary(), LOCKED_SECONDS / 2);
      System.out.printf(
          Locale.ROOT,
          "most sessions: %d before, %d in the first half, %d in the second; the other name was lost %d times; %s%n",
          before.getMax(),
          firstHalf.getMax(),
          secondHalf.getMax(),
          lost.get(),
          replicas.get(0).trouble().orElse("no trouble"));
      operator.rollback();
      // While the server still runs.
      replicas.forEach(LeasedElections::close);
    } finally {
      replicas.forEach(LeasedElections::close);
    }
  }

  /** Counts the sessions once a second, without those of the operator and of this query. */
  private static IntSummaryStatistics sessions(PostgreSql server, int seconds)
      throws InterruptedException {
    IntSummaryStatistics counts = new IntSummaryStatistics();
    for (int second = 0; second < seconds; second++) {
      SECONDS.sleep(1);
      counts.accept(
          Integer.parseInt(
              server.ask(
                  "SELECT count(*) - 2 FROM pg_stat_activity WHERE backend_type = 'client backend'")));
    }
    return counts;
  }
}

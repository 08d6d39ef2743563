package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.Election;
import io.election.api.Partitions;
import io.election.client.LeasedElections;
import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import io.election.engines.CandidateProcess;
import io.election.engines.Server;
import io.election.fixtures.Awaiting;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Measures the load on PostgreSQL, and whether names move in an outage that all replicas have. */
final class DatabaseBenchmark {

  private static final String CASES = "statements,row-versions,outages";
  private static final Logger LOG = Logger.getLogger("io.election");
  private static final int PARTITIONS = 1_024;
  private static final int WORKERS = 8;
  private static final int PAIRS = 10;

  private final List<String> cases;
  private final int watchedSeconds;
  private final int outages;
  private final List<LeasedElections> clients = new ArrayList<>();

  DatabaseBenchmark(BenchmarkOptions options) {
    cases = options.choices("--measure", CASES, CASES);
    // A session rewrites its names once a minute, so only whole minutes give a fair average.
    watchedSeconds = 60 * options.number("--minutes", 1);
    outages = options.number("--outages", 2);
    options.check();
  }

  void run() throws Exception {
    // The clients would log a line for each name and outage.
    LOG.setLevel(Level.SEVERE);
    Markdown.table("measure | result");
    for (String each : cases) {
      try (Server.Database server = new Server.Database();
          FaultyLink link = new FaultyLink(server.primary().port())) {
        switch (each) {
          case "statements" -> statements(server);
          case "row-versions" -> rowVersions(server);
          default -> outages(link);
        }
        clients.forEach(LeasedElections::close);
        clients.clear();
      }
    }
  }

  private LeasedElections client(List<Integer> ports) throws SQLException {
    LeasedElections client =
        CandidateProcess.on("jdbc", ports).name("replica-" + clients.size()).open();
    clients.add(client);
    return client;
  }

  private static long ask(Server.Database server, String query) {
    return Long.parseLong(server.primary().ask(query));
  }

  private void statements(Server.Database server) throws Exception {
    Awaiting.await("a client leads", client(server.ports()).election("billing")::isLeader);
    String beat = "SELECT beat FROM election_lease WHERE name = 'billing'";
    long before = server.requests();
    long firstBeat = ask(server, beat);
    SECONDS.sleep(watchedSeconds);
    double statements = (double) (server.requests() - before);
    Markdown.row("statements for a renewal | %.1f", statements / (ask(server, beat) - firstBeat));

    Election follower = client(server.ports()).election("billing");
    Awaiting.await("the second client knows the leader", () -> follower.leader().isPresent());
    before = server.requests();
    long began = System.nanoTime();
    SECONDS.sleep(watchedSeconds);
    Markdown.row(
        "statements a second of two idle replicas | %.1f",
        (server.requests() - before) * 1000.0 / Samples.millisSince(began));
  }

  private void rowVersions(Server.Database server) throws Exception {
    List<Partitions> workers = new ArrayList<>();
    AtomicInteger starts = new AtomicInteger();
    for (int worker = 0; worker < WORKERS; worker++) {
      Partitions partitions = client(server.ports()).partitions("orders", PARTITIONS);
      partitions.run(
          (partition, ownership) -> {
            starts.incrementAndGet();
            Thread.currentThread().join();
          });
      workers.add(partitions);
    }
    Awaiting.await(
        "the shares are even",
        Duration.ofMinutes(5),
        () -> workers.stream().allMatch(worker -> worker.mine().size() == PARTITIONS / WORKERS));
    // An idle connection reports its last writes to the statistics after ten seconds.
    SECONDS.sleep(20);
    String versions = "SELECT sum(n_tup_ins + n_tup_upd) FROM pg_stat_user_tables";
    starts.set(0);
    long before = ask(server, versions);
    long began = System.nanoTime();
    SECONDS.sleep(watchedSeconds);
    Markdown.row(
        "row versions a second with %,d partitions on %d workers | %,.0f",
        PARTITIONS,
        WORKERS,
        (ask(server, versions) - before) * 1000.0 / Samples.millisSince(began));
    Markdown.row("partitions that started again meanwhile | %d", starts.get());
  }

  private void outages(FaultyLink link) throws Exception {
    List<Election> replicas = new ArrayList<>();
    for (int replica = 0; replica < 2 * PAIRS; replica++) {
      replicas.add(client(List.of(link.port())).election("billing-" + replica / 2));
      // The outage meets each pair at another moment between two renewals.
      MILLISECONDS.sleep(150);
    }
    for (State kind : List.of(State.REFUSING, State.SILENT)) {
      long kept = 0;
      for (int outage = 0; outage < outages; outage++) {
        SECONDS.sleep(10);
        List<Election> holders = awaitLeaders(replicas);
        link.become(kind);
        SECONDS.sleep(10);
        link.become(State.WORKING);
        kept += awaitLeaders(replicas).stream().filter(holders::contains).count();
      }
      Markdown.row(
          "holders that lead again after the server was %s for 10 s | %d of %d",
          kind.name().toLowerCase(Locale.ROOT), kept, outages * PAIRS);
    }
  }

  private static List<Election> awaitLeaders(List<Election> replicas) {
    Awaiting.await(
        "each pair has a leader",
        () -> replicas.stream().filter(Election::isLeader).count() == PAIRS);
    return replicas.stream().filter(Election::isLeader).toList();
  }
}

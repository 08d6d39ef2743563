package io.election.benchmarks;

import io.election.api.Election;
import io.election.api.Registration;
import io.election.client.ElectionClient;
import io.election.fixtures.Awaiting;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Measures what standbys cost the cluster's leader when they subscribe to scattered names. */
final class FollowersBenchmark {

  private static final int HOLDERS = 4;
  private static final int STANDBYS = 5;
  private static final int NAMES_OF_STANDBY = 20;
  private static final int TTL_MILLIS = 5_000;
  private static final int NAMES_IN_REQUEST = 500;
  private static final Logger CLIENT_LOG = Logger.getLogger("io.election");

  private final List<Integer> tables;
  private final int seconds;

  FollowersBenchmark(BenchmarkOptions options) {
    tables = options.numbers("--names", "4000,40000").stream().sorted().toList();
    seconds = options.number("--seconds", 15);
    options.check();
    CLIENT_LOG.setLevel(Level.WARNING);
  }

  void run() throws Exception {
    List<ElectionClient> standbys = new ArrayList<>();
    try (SessionLoad nodes =
        new NodeSessions(
            Programs.node(List.of("-Xmx256m"), List.of()),
            null,
            Vertx.vertx(),
            HOLDERS,
            TTL_MILLIS)) {
      nodes.processes.startAll();
      int leader = nodes.awaitSettled();
      nodes.attach(leader);
      nodes.lead(tables.get(0) / HOLDERS, NAMES_IN_REQUEST);
      for (int number = 0; number < STANDBYS; number++) {
        standbys.add(ElectionClient.connect(nodes.processes.url(leader)).open());
      }
      List<Election> elections = enter(standbys);
      long pid = nodes.processes.pid(leader);
      // A first round keeps the compiler out of the figures.
      shareWithListeners(pid, elections);
      Markdown.table("names | leader without listeners | with listeners | multiple");
      for (int names : tables) {
        nodes.lead(names / HOLDERS, NAMES_IN_REQUEST);
        double with = shareWithListeners(pid, elections);
        double without = share(pid);
        Markdown.row("%,d | %.1f %% | %.1f %% | %.1f", names, without, with, with / without);
      }
      if (nodes.awaitSettled() != leader) {
        throw new IllegalStateException("the leader has changed, so the figures are void");
      }
      Awaiting.await(
          "all leaders are known",
          () -> elections.stream().allMatch(each -> each.leader().isPresent()));
      standbys.forEach(ElectionClient::close);
    }
  }

  private List<Election> enter(List<ElectionClient> standbys) {
    List<Election> elections = new ArrayList<>();
    int all = STANDBYS * NAMES_OF_STANDBY;
    for (int number = 0; number < all; number++) {
      String name = "jobs/" + number % HOLDERS + "/" + number * (tables.get(0) / HOLDERS) / all;
      elections.add(standbys.get(number % STANDBYS).election(name));
    }
    return elections;
  }

  private double shareWithListeners(long pid, List<Election> elections) throws Exception {
    List<Registration> listeners =
        elections.stream().map(each -> each.subscribe(event -> {})).toList();
    double share = share(pid);
    listeners.forEach(Registration::close);
    return share;
  }

  /** Returns a process's share of a core, in percent. */
  private double share(long pid) throws Exception {
    long before = Readings.ticks(pid);
    Thread.sleep(seconds * 1_000L);
    return (Readings.ticks(pid) - before) / (double) seconds;
  }
}

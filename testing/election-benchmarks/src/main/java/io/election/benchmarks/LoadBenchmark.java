package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.util.List;

/**
 * Asks the leader of three nodes as fast as it answers, opens connections to it that send half of a
 * request, then thousands that listen to {@code /election/events}, and shows whether the election
 * notices. It needs {@code wrk}, and a limit of open files above the number of watchers.
 */
final class LoadBenchmark {

  private final ProcessCluster nodes;
  private final int watcherCount;
  private final int halfOpenCount;
  private final int seconds;
  private final int warmUpSeconds;
  private final int handOvers;

  LoadBenchmark(BenchmarkOptions options) throws IOException {
    watcherCount = options.number("--watchers", 10_000);
    halfOpenCount = options.number("--half-open", 3_000);
    seconds = options.number("--seconds", 60);
    warmUpSeconds = options.number("--warm-up", 20);
    handOvers = options.number("--hand-overs", 20);
    options.check();
    Programs.require("wrk");
    nodes = new ProcessCluster(Programs.node(List.of("-Xmx1g"), List.of()));
  }

  void run() throws Exception {
    Markdown.line("%s, nodes with -Xmx1g", Readings.machine());
    try (nodes) {
      nodes.startAll();
      measure(awaitLeader());
    }
  }

  private int awaitLeader() throws Exception {
    return nodes.awaitAny(
        "a node leads",
        ProcessCluster.NODES,
        20,
        node -> nodes.page(node, "/election").contains("\"isLeader\":true"));
  }

  private void measure(int leader) throws Exception {
    // A young JVM still compiles.
    SECONDS.sleep(warmUpSeconds);
    Markdown.table(
        "| unplanned elections | lowest lease | longest silence of the leader | longest answer of a node | CPU of the leader | heap | resident");
    observe("nobody asks", leader, seconds);
    askAtFullSpeed(leader, "/leader");
    askAtFullSpeed(leader, "/election");
    stayHalfOpen(leader);
    observe("nobody asks any more", leader, seconds);
    try (EventWatchers watchers = new EventWatchers(nodes.port(leader), watcherCount)) {
      long begin = System.nanoTime();
      LoadObserver connecting = new LoadObserver(nodes, leader);
      watchers.connect();
      double milliseconds = Samples.millisSince(begin);
      connecting.print(Markdown.format("%d connect, in %.0f ms", watchers.open(), milliseconds));
      observe(Markdown.format("%d watch", watchers.open()), leader, seconds);
      handOver(watchers, leader);
    }
  }

  private void askAtFullSpeed(int leader, String path) throws Exception {
    String url = nodes.url(leader) + path;
    LoadObserver observation = new LoadObserver(nodes, leader);
    List<String> output =
        LoggedProcess.run(
                "wrk", "--threads", "2", "--connections", "64", "--duration", seconds + "s", url)
            .lines()
            .toList();
    String speed =
        output.stream()
            .filter(line -> line.startsWith("Requests/sec:"))
            .map(line -> line.substring("Requests/sec:".length()).strip())
            .findFirst()
            .orElseThrow(() -> new IllegalStateException(String.join("\n", output)));
    observation.print(
        Markdown.format("wrk on `%s`: %.0f answers a second", path, Double.parseDouble(speed)));
    output.stream()
        .filter(line -> line.contains("Non-2xx") || line.contains("Socket errors"))
        .forEach(line -> System.out.println("wrk: " + line.strip()));
  }

  private void stayHalfOpen(int leader) throws Exception {
    LoadObserver observation = new LoadObserver(nodes, leader);
    try (HalfOpenConnections connections =
        new HalfOpenConnections(nodes.port(leader), halfOpenCount)) {
      Thread.sleep(seconds * 1_000L);
      observation.print(
          Markdown.format(
              "%d send half a request and wait, %d closed by the node",
              halfOpenCount, connections.closed()));
    }
  }

  private void observe(String what, int leader, int seconds) throws Exception {
    LoadObserver observation = new LoadObserver(nodes, leader);
    Thread.sleep(seconds * 1_000L);
    observation.print(what);
  }

  /** Away from the watched node and back to it: every change is told to every watcher. */
  private void handOver(EventWatchers watchers, int watched) throws Exception {
    Samples answers = new Samples();
    Samples spreads = new Samples();
    long firstTerm = LoadObserver.term(nodes, watched);
    long told = watchers.told();
    for (int i = 0; i < handOvers; i++) {
      int from = awaitLeader();
      int to = from == watched ? ProcessCluster.after(watched) : watched;
      long before = watchers.told();
      long begin = System.nanoTime();
      nodes.ask(from, "/election/transfer", "{\"to\":" + to + "}");
      answers.add(Samples.millisSince(begin));
      spreads.add(watchers.awaitSilence(before, begin) / 1e6);
    }
    long unplanned = LoadObserver.term(nodes, awaitLeader()) - firstTerm - handOvers;
    Markdown.line(
        "%n%d hand-overs, %d elections more than that; %d events told",
        handOvers, unplanned, watchers.told() - told);
    Markdown.table("| min | median | max");
    Markdown.row("POST /election/transfer to its answer | %s", answers.cells(0, 0.5, 1));
    Markdown.row("POST to the last event at the last watcher | %s", spreads.cells(0, 0.5, 1));
    Markdown.line("%n%d of %d connections are still open", watchers.open(), watcherCount);
  }
}

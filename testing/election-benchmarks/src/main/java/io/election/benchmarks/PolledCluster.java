package io.election.benchmarks;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/** Three nodes whose leader is found by asking {@code /leader}, as a load balancer does. */
final class PolledCluster implements AutoCloseable {

  private final ProcessCluster cluster;
  private final SocketFactory sockets;
  private final Map<Integer, KeptConnection> connections = new HashMap<>();
  private final long[] ticks = new long[ProcessCluster.NODES.size() + 1];

  PolledCluster(ProcessCluster.Launcher launcher) throws IOException {
    this(new ProcessCluster(launcher), SocketFactory.getDefault());
  }

  private PolledCluster(ProcessCluster cluster, SocketFactory sockets) {
    this.cluster = cluster;
    this.sockets = sockets;
  }

  /** Its members know each other by certificates, and speak TLS with everybody. */
  static PolledCluster withMutualTls(ProcessCluster.Launcher plain) throws Exception {
    ProcessCluster cluster =
        new ProcessCluster(
            (its, node) ->
                Stream.concat(
                        plain.command(its, node).stream(),
                        MemberCertificates.settings(node).stream())
                    .toList());
    return new PolledCluster(cluster, MemberCertificates.write(cluster.directory()));
  }

  /** Starts one node, and returns the milliseconds until it answers. */
  double startOne() throws Exception {
    long begin = System.nanoTime();
    cluster.start(1);
    cluster.awaitAny("the node answers", List.of(1), 5, node -> isOk(node, "/election"));
    return Samples.millisSince(begin);
  }

  /** Starts all nodes, and returns the milliseconds until one leads. */
  double startAll() throws Exception {
    long begin = System.nanoTime();
    cluster.startAll();
    awaitLeaderAmong(ProcessCluster.NODES);
    return Samples.millisSince(begin);
  }

  /** From SIGKILL of the leader to the first 200 of a survivor. */
  double failOver(Random random) throws Exception {
    int leader = awaitRest(random);
    long begin = System.nanoTime();
    cluster.signal("KILL", leader);
    awaitLeaderAmong(ProcessCluster.beside(leader));
    double milliseconds = Samples.millisSince(begin);
    cluster.start(leader);
    return milliseconds;
  }

  /** From the last 200 that the old leader answered to the first of the next leader. */
  double handOverWatched(boolean bySignal, Random random) throws Exception {
    int leader = awaitRest(random);
    List<LeaderPoller> pollers =
        ProcessCluster.NODES.stream()
            .map(node -> new LeaderPoller(sockets, cluster.port(node)))
            .toList();
    pollers.forEach(Thread::start);
    Thread.sleep(50);
    endLeadership(leader, bySignal);
    int next = awaitLeaderAmong(ProcessCluster.beside(leader));
    Thread.sleep(50);
    for (LeaderPoller poller : pollers) {
      poller.interrupt();
      poller.join();
    }
    restartIf(bySignal, leader);
    return (pollers.get(next - 1).firstYes - pollers.get(leader - 1).lastYes) / 1e6;
  }

  /**
   * From the old leader's line that it leads no more to the next leader's that it does, each
   * written just after the change. Nobody asks meanwhile: to answer costs nodes that have just
   * started more than the hand-over does.
   */
  double handOverByLog(boolean bySignal, Random random) throws Exception {
    int leader = awaitRest(random);
    Instant begin = Instant.now();
    endLeadership(leader, bySignal);
    // Asked earlier, the nodes would be disturbed; one that takes longer is waited for all the
    // same.
    Thread.sleep(1_000);
    int next = awaitLeaderAmong(ProcessCluster.beside(leader));
    double gap =
        cluster.gapInLogs(
            begin, leader, ProcessCluster.HANDS_OVER + " " + next, next, ProcessCluster.LEADS);
    restartIf(bySignal, leader);
    return gap;
  }

  private void endLeadership(int leader, boolean bySignal) throws Exception {
    if (bySignal) {
      cluster.signal("TERM", leader);
      return;
    }
    try (KeptConnection connection = new KeptConnection(sockets, cluster.port(leader))) {
      connection.ask("POST /election/transfer");
    }
  }

  private void restartIf(boolean isStopped, int node) throws IOException {
    if (isStopped) {
      cluster.start(node);
    }
  }

  /**
   * Settled, and a second later some moment between two heartbeats, a different one in each trial:
   * how long ago the last heartbeat was is a part of what is measured. Gives who leads.
   */
  private int awaitRest(Random random) throws Exception {
    int leader = awaitSettled();
    Thread.sleep(1_000 + random.nextInt(100));
    return leader;
  }

  /** Waits until one node leads and the two others follow, and returns the leader. */
  int awaitSettled() throws Exception {
    return cluster.awaitAny(
        "one node leads and two follow",
        ProcessCluster.NODES,
        20,
        node ->
            isOk(node, "/leader")
                && ProcessCluster.beside(node).stream()
                    .allMatch(other -> isOk(other, "/follower")));
  }

  private int awaitLeaderAmong(List<Integer> nodes) throws Exception {
    return cluster.awaitAny("a node leads", nodes, 2, node -> isOk(node, "/leader"));
  }

  private boolean isOk(int node, String path) {
    KeptConnection connection = connections.get(node);
    try {
      if (connection == null) {
        connection = new KeptConnection(sockets, cluster.port(node));
        connections.put(node, connection);
      }
      return connection.ask("HEAD " + path) == 200;
    } catch (IOException nobody) {
      if (connection != null) {
        connection.close();
        connections.remove(node);
      }
      return false;
    }
  }

  void beginIdle() throws IOException {
    for (int node : ProcessCluster.NODES) {
      ticks[node] = Readings.ticks(cluster.pid(node));
    }
  }

  /** Prints role, resident memory and processor time since {@link #beginIdle} of each node. */
  void printIdle(String name, double seconds) throws Exception {
    int leader = awaitLeaderAmong(ProcessCluster.NODES);
    for (int node : ProcessCluster.NODES) {
      long pid = cluster.pid(node);
      Markdown.row(
          "%s | %s | %.0f MiB | %.1f %%",
          name,
          node == leader ? "leader" : "follower",
          Readings.residentMebibytes(pid),
          (Readings.ticks(pid) - ticks[node]) / seconds);
    }
  }

  @Override
  public void close() {
    connections.values().forEach(KeptConnection::close);
    cluster.close();
  }
}

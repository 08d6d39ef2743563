package io.election.benchmarks;

import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A running contender. Times are read from its logs, so that no request disturbs what is measured.
 */
final class LoggedCluster implements AutoCloseable {

  /** A restarted node does not vote for {@code timeout.min}, which is at most 500 ms here. */
  private static final int MILLIS_TO_SETTLE = 600;

  private static final int PAUSE_MILLIS = 200;
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T][\\d:]{8}\\.\\d{3}");

  private final ClusterKind contender;
  private final ProcessCluster cluster;
  private final Random random;
  private final long[] ticks = new long[ProcessCluster.NODES.size() + 1];
  private int leader = 1;
  private int signalled;

  /**
   * @param random decides where between two heartbeats a fault comes
   */
  LoggedCluster(ClusterKind contender, Random random) throws IOException {
    this.contender = contender;
    this.cluster = new ProcessCluster(contender.launcher());
    this.random = random;
  }

  /** Writes the logs into this directory, in place of earlier ones. */
  void keepLogsIn(Path directory) throws IOException {
    cluster.logTo(Files.createDirectories(directory));
    for (int node : ProcessCluster.NODES) {
      Files.deleteIfExists(cluster.log(node));
    }
  }

  /** Starts the nodes, and returns the milliseconds until one led. */
  double boot() throws Exception {
    return awaitStart(launch());
  }

  /** Starts the nodes without waiting, and returns when that was. */
  Instant launch() {
    Instant begin = Instant.now();
    cluster.startAll();
    return begin;
  }

  /** Waits for a leader with two followers, and returns the milliseconds until the first led. */
  double awaitStart(Instant launched) throws Exception {
    awaitLeader(launched);
    settle();
    Instant first = led(leader);
    for (int node : ProcessCluster.NODES) {
      first =
          logged(node, contender.leads()).stream().filter(first::isAfter).findFirst().orElse(first);
    }
    return (double) Duration.between(launched, first).toMillis();
  }

  /** The processor time of the running nodes since their start. */
  double processorSeconds() throws IOException {
    long allTicks = 0;
    for (int node : ProcessCluster.NODES) {
      allTicks += Readings.ticksWithEndedChildren(cluster.pid(node));
    }
    return allTicks / 100.0;
  }

  /**
   * Runs a change of leader, and returns its milliseconds under the contender's name. etcd has a
   * second entry, which ends at the first commit instead of the votes.
   */
  Map<String, Double> time(Callable<Double> change) throws Exception {
    if (!contender.logsVotesOnly()) {
      return Map.of(contender.name(), change.call());
    }
    FutureTask<Double> commit = new FutureTask<>(new FirstCommit(cluster, contender.leads()));
    new Thread(commit, "first-commit").start();
    double untilVotes = change.call();
    Map<String, Double> millis = new LinkedHashMap<>();
    millis.put(contender.name(), untilVotes);
    millis.put(contender.name() + ", first commit", untilVotes + commit.get());
    return millis;
  }

  /** Sends a signal to the leader, and returns the milliseconds until another led. */
  double failOver(String signal) throws Exception {
    findLeader();
    signalled = leader;
    Instant begin = Instant.now();
    cluster.signal(signal, leader);
    return awaitLeader(begin);
  }

  /** The same for KILL or STOP, after which the node comes back. */
  double failOverAndRecover(String signal) throws Exception {
    double millis = failOver(signal);
    if (signal.equals("KILL")) {
      restartKilled();
    } else {
      thaw();
    }
    settle();
    return millis;
  }

  void thaw() {
    cluster.signal("CONT", signalled);
  }

  void restartKilled() {
    cluster.start(signalled);
  }

  /** Transfers the leadership, and returns the milliseconds in which nobody led. */
  double transfer() throws Exception {
    findLeader();
    int former = leader;
    Instant begin = Instant.now();
    contender.transfer().run(cluster, former, ProcessCluster.after(former));
    awaitLeader(begin);
    return gapAfter(former, begin);
  }

  /** Stops the leader with SIGTERM, and returns the milliseconds in which nobody led. */
  double terminate() throws Exception {
    findLeader();
    int former = leader;
    Instant begin = Instant.now();
    failOver("TERM");
    return gapAfter(former, begin);
  }

  private double gapAfter(int former, Instant since) throws IOException {
    Instant end = lastLogged(former, contender.handsOver());
    if (end.isBefore(since.minusMillis(1))) {
      throw cluster.timedOut("node " + former + " logs '" + contender.handsOver() + "'");
    }
    return (double) Duration.between(end, led(leader)).toMillis();
  }

  /** The times of the lines of a node's log that have these words. */
  private List<Instant> logged(int node, String words) throws IOException {
    return times(Files.readAllLines(cluster.log(node)).stream(), words).toList();
  }

  static Stream<Instant> times(Stream<String> lines, String words) {
    return lines
        .filter(line -> line.contains(words))
        .map(TIME::matcher)
        .filter(Matcher::find)
        .map(time -> LocalDateTime.parse(time.group().replace(' ', 'T')).toInstant(ZoneOffset.UTC));
  }

  /** The time of the last such line, or the epoch. */
  private Instant lastLogged(int node, String words) throws IOException {
    return logged(node, words).stream().reduce(Instant.EPOCH, (earlier, later) -> later);
  }

  int leaderships() throws IOException {
    int count = 0;
    for (int node : ProcessCluster.NODES) {
      count += logged(node, contender.leads()).size();
    }
    return count;
  }

  void beginRest() throws IOException {
    for (int node : ProcessCluster.NODES) {
      ticks[node] = Readings.ticks(cluster.pid(node));
    }
  }

  /** The figures of the leader and of a follower since {@link #beginRest}, by their rows. */
  Map<String, Double> endRest(double seconds) throws IOException {
    findLeader();
    Map<String, Double> figures = new LinkedHashMap<>();
    long allTicks = 0;
    for (int node : ProcessCluster.NODES) {
      allTicks += Readings.ticks(cluster.pid(node)) - ticks[node];
    }
    figures.put("idle, processor of all three (% of a core)", allTicks / seconds);
    for (int node : List.of(leader, ProcessCluster.after(leader))) {
      String role = node == leader ? "idle leader" : "idle follower";
      long pid = cluster.pid(node);
      figures.put(
          role + ", processor (% of a core)", (Readings.ticks(pid) - ticks[node]) / seconds);
      figures.put(role + ", resident (MiB)", Math.floor(Readings.residentMebibytes(pid)));
      figures.put(
          role + ", resident without mapped files (MiB)",
          Math.floor(Readings.anonymousMebibytes(pid)));
    }
    return figures;
  }

  /** With short timeouts the leader may have changed by itself. */
  private void findLeader() throws IOException {
    for (int node : ProcessCluster.NODES) {
      if (led(node).isAfter(led(leader))) {
        leader = node;
      }
    }
  }

  private Instant led(int node) throws IOException {
    return lastLogged(node, contender.leads());
  }

  private double awaitLeader(Instant since) throws Exception {
    // Reading the logs at once would take a processor from the election.
    Thread.sleep(PAUSE_MILLIS);
    leader =
        cluster.awaitAny(
            "a node leads",
            ProcessCluster.NODES,
            PAUSE_MILLIS,
            node -> led(node).isAfter(since.minusMillis(1)));
    return (double) Duration.between(since, led(leader)).toMillis();
  }

  /** Waits until two nodes of each follow, and for longer than a restarted node may not vote. */
  static void settleAll(Collection<LoggedCluster> clusters) throws Exception {
    for (LoggedCluster each : clusters) {
      each.awaitFollowers();
    }
    Thread.sleep(MILLIS_TO_SETTLE);
  }

  /** Makes this cluster ready for the next fault. */
  void settle() throws Exception {
    settleAll(List.of(this));
    awaitRandomPhase();
  }

  /** Lets the next fault come at any time between two heartbeats. */
  void awaitRandomPhase() throws InterruptedException {
    Thread.sleep(random.nextInt(100));
  }

  private void awaitFollowers() throws Exception {
    cluster.awaitAny(
        "two nodes follow",
        List.of(leader),
        PAUSE_MILLIS,
        any -> {
          findLeader();
          return ProcessCluster.beside(leader).stream()
              .allMatch(node -> contender.follows().test(cluster, node));
        });
  }

  @Override
  public void close() {
    cluster.close();
  }
}

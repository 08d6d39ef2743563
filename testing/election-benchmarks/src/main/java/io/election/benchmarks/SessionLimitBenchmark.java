package io.election.benchmarks;

import io.election.fixtures.servers.ProcessCluster;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the most sessions that lose no name in several kills of the leader in a row. Their number
 * grows by half after each kill until a name is lost, and then shrinks by a fifth after each loss.
 */
final class SessionLimitBenchmark {

  private static final int TTL_MILLIS = 5_000;

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
  private final List<Integer> firstSessions;
  private final int mostSessions;
  private final int kills;
  private final int restSeconds;
  private final List<String> keys;
  private final List<String> contenders;
  private final List<String> flags;
  private final String baseline;

  /**
   * The names that one kill lost, and the processor time until all were renewed or one was lost.
   */
  private record Kill(int lost, long ticksOfLeader, long ticksOfLoad) {}

  SessionLimitBenchmark(BenchmarkOptions options) {
    // One for each row of the result; the last serves the rest.
    firstSessions = options.numbers("--limit-from", "100");
    mostSessions = options.number("--sessions", 2_000);
    kills = options.number("--kills", 5);
    restSeconds = options.number("--seconds-before-change", 3);
    keys = options.choices("--tls", "none,p256,rsa2048", "none,p256,rsa2048");
    contenders =
        options.choices("--contenders", "election,etcd", "election,native-tls,baseline,etcd");
    baseline = options.text("--baseline-jar", "");
    flags = List.of(options.text("--flags", NamedElectionsBenchmark.FLAGS).split(" ", -1));
    options.check();
    if (contenders.contains("baseline") && baseline.isEmpty()) {
      throw new BenchmarkOptions.Unusable("the contender baseline needs --baseline-jar");
    }
  }

  void run() throws Exception {
    Markdown.line("%s, with %s.", Readings.machine(), String.join(" ", flags));
    Markdown.table(
        "TLS | cluster | sessions | CPU of the new leader for each | CPU of the load for each");
    int row = 0;
    for (String key : keys) {
      NodeCertificates certificates = key.equals("none") ? null : NodeCertificates.create(key);
      for (String contender : contenders) {
        int first = firstSessions.get(Math.min(row++, firstSessions.size() - 1));
        try (SessionLoad cluster = cluster(contender, certificates)) {
          search(key + " | " + contender, cluster, Math.min(first, mostSessions));
        }
      }
    }
  }

  private SessionLoad cluster(String contender, @Nullable NodeCertificates certificates)
      throws IOException {
    if (contender.equals("etcd")) {
      return new EtcdSessions(certificates, vertx, 0, TTL_MILLIS);
    }
    List<String> settings = new ArrayList<>(List.of("election.transport=stream"));
    if (certificates != null) {
      settings.addAll(certificates.settings());
    }
    if (contender.equals("native-tls")) {
      settings.add("election.security.native-tls=true");
    }
    Path jar = contender.equals("baseline") ? Path.of(baseline) : Programs.JAR;
    return new NodeSessions(
        Programs.plainNode(jar, flags, settings), certificates, vertx, 0, TTL_MILLIS);
  }

  private void search(String row, SessionLoad cluster, int first) throws Exception {
    cluster.processes.startAll();
    List<Kill> clean = new ArrayList<>();
    boolean hasLost = false;
    int sessions = first;
    while (clean.size() < kills && sessions > 0) {
      cluster.resize(sessions);
      Thread.sleep(restSeconds * 1_000L);
      Kill kill = kill(cluster);
      System.err.println(row + ": " + sessions + " sessions, " + kill);
      clean.add(kill);
      if (kill.lost() > 0) {
        hasLost = true;
        sessions = sessions * 4 / 5;
        clean.clear();
      } else if (!hasLost && sessions < mostSessions) {
        sessions = Math.min(mostSessions, sessions + (sessions + 1) / 2);
        clean.clear();
      }
    }
    double millisForEach = 10.0 / kills / Math.max(1, sessions);
    Markdown.row(
        "%s | %s%,d | %.1f ms | %.1f ms",
        row,
        hasLost ? "" : "at least ",
        sessions,
        clean.stream().mapToLong(Kill::ticksOfLeader).sum() * millisForEach,
        clean.stream().mapToLong(Kill::ticksOfLoad).sum() * millisForEach);
  }

  /** Kills the leader, and starts it again. */
  private static Kill kill(SessionLoad cluster) throws Exception {
    int leader = cluster.awaitSettled();
    long term = cluster.lastTerm();
    int lostBefore = cluster.lost;
    long[] before = ticks(cluster, leader);
    long beganNanos = System.nanoTime();
    cluster.kill(leader);
    cluster.await(
        "all names are renewed", () -> cluster.lost > lostBefore || cluster.isRenewedAfter(term));
    long[] after = ticks(cluster, leader);
    // A holder that was too late learns so only when its lease is over.
    Thread.sleep(Math.max(0, TTL_MILLIS - (long) Samples.millisSince(beganNanos)));
    int lost = cluster.lost - lostBefore;
    int next = cluster.awaitLeaderBeside(leader);
    cluster.processes.start(leader);
    return new Kill(lost, after[next] - before[next], after[0] - before[0]);
  }

  /**
   * Returns the processor time of this process at index 0, and of each other node at its number.
   */
  private static long[] ticks(SessionLoad cluster, int killed) throws IOException {
    long[] ticks = new long[ProcessCluster.NODES.size() + 1];
    ticks[0] = Readings.ticks(ProcessHandle.current().pid());
    for (int node : ProcessCluster.beside(killed)) {
      ticks[node] = Readings.ticks(cluster.processes.pid(node));
    }
    return ticks;
  }
}

package io.election.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures named elections and etcd's leases in turns. With {@code --hold MINUTES} it only keeps
 * the highest number of names on our nodes for so long.
 *
 * <p>Both sides do the same: each of the sessions, which etcd calls leases, has a connection of its
 * own to the leader, renews itself as the side's own client library does, and leads an equal share
 * of the names. Ours sends HTTP requests, etcd's gRPC, with one stream for all keep-alives of a
 * lease. One thread of this program is the client of both.
 */
final class NamedElectionsBenchmark {
  /** The rest keeps the compiler of a young JVM out of the figures; etcd rests as long. */
  private static final Duration BEFORE_IDLE = Duration.ofSeconds(8);

  /** So many names each session asks for one after the other, and the rest together. */
  private static final int ONE_BY_ONE = 10;

  /** etcd takes at most 128 in a transaction. */
  private static final int MOST_TOGETHER = 100;

  /** The JVM flags of the systemd unit. */
  private static final String FLAGS = "-Xms16m -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
  private final List<Integer> names;
  private final int sessions;
  private final int seconds;
  private final int changes;
  private final int minutesToHold;
  private final List<String> contenders;
  private final List<String> flags;

  private final List<String> grants = new ArrayList<>();
  private final List<String> rest = new ArrayList<>();
  private final List<String> hurry = new ArrayList<>();
  private final List<String> afterwards = new ArrayList<>();

  NamedElectionsBenchmark(BenchmarkOptions options) {
    names = options.numbers("--names", "1000,10000,100000");
    sessions = options.number("--sessions", 1_000);
    seconds = options.number("--seconds", 10);
    changes = options.number("--changes", 3);
    minutesToHold = options.number("--hold", 0);
    contenders = options.choices("--contenders", "election,etcd", "election,etcd");
    flags = List.of(options.text("--flags", FLAGS).split(" "));
    options.check();
  }

  void run() throws Exception {
    if (minutesToHold > 0) {
      try (SessionLoad nodes = new NodeSessions(flags, vertx, sessions)) {
        hold(nodes, names.get(names.size() - 1), minutesToHold);
      }
      return;
    }
    long begin = System.nanoTime();
    long busy = Readings.busyTicks();
    long own = 0;
    for (int count : names) {
      for (String contender : contenders) {
        try (SessionLoad cluster =
            contender.equals("etcd")
                ? new EtcdSessions(vertx, sessions)
                : new NodeSessions(flags, vertx, sessions)) {
          measure(cluster, count);
          own += cluster.end();
        }
      }
    }
    double elapsed = (System.nanoTime() - begin) / 1e9;
    own += Readings.ticks(ProcessHandle.current().pid());
    describe(elapsed, (Readings.busyTicks() - busy - own) / elapsed);
    print(
        "cluster | asked for at once | names | grants a second | CPU of the leader | grants a second of its CPU",
        grants);
    print("names | cluster | keep-alives a second | CPU of the leader | resident | idle", rest);
    print(
        "names | cluster | keep-alives a second | names renewed a second | CPU of the leader | keep-alives a second of its CPU",
        hurry);
    print(
        "names | leadership of the cluster ends by | cluster | another node leads | all names renewed | names lost",
        afterwards);
  }

  private static void print(String columns, List<String> rows) {
    Markdown.table(columns);
    rows.forEach(row -> Markdown.row("%s", row));
  }

  private void describe(double elapsed, double others) throws Exception {
    Markdown.line(
        "%s, node.jar with %s, %s; data on %s.",
        Readings.machine(),
        String.join(" ", flags),
        contenders.contains("etcd") ? Programs.output("etcd", "--version").get(0) : "no etcd",
        Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir"))).type());
    Markdown.line(
        "%d sessions with a ttl of %d ms; %.0f s in all, in which other processes took %.0f %% of a core.",
        sessions, SessionLoad.TTL_MILLIS, elapsed, others);
  }

  private void measure(SessionLoad cluster, int count) throws Exception {
    progress(cluster, count + " names");
    cluster.processes.startAll();
    int leader = cluster.awaitSettled();
    Thread.sleep(BEFORE_IDLE.toMillis());
    double idle = Readings.residentMebibytes(cluster.processes.pid(leader));

    cluster.attach(leader);
    cluster.lead(1, 1);
    cluster.hurry(true);
    Thread.sleep(seconds * 500L);
    cluster.hurry(false);

    int each = count / sessions;
    ask(cluster, Math.min(each, ONE_BY_ONE), 1, leader);
    ask(cluster, each, MOST_TOGETHER, leader);

    Thread.sleep(2_000);
    Observation holding = new Observation(cluster, leader);
    Thread.sleep(seconds * 1_000L);
    holding.end();
    rest.add(
        Markdown.format(
            "%,d | %s | %,.0f | %.1f %% | %.0f MiB | %.0f MiB",
            count,
            cluster,
            holding.keepAlives(),
            holding.cpu(),
            Readings.residentMebibytes(cluster.processes.pid(leader)),
            idle));

    cluster.hurry(true);
    Thread.sleep(1_000);
    Observation hurrying = new Observation(cluster, leader);
    Thread.sleep(seconds * 500L);
    hurrying.end();
    cluster.hurry(false);
    hurry.add(
        Markdown.format(
            "%,d | %s | %,.0f | %,.0f | %.0f %% | %,.0f",
            count,
            cluster,
            hurrying.keepAlives(),
            hurrying.keepAlives() * each,
            hurrying.cpu(),
            hurrying.keepAlives() / hurrying.cpu() * 100));

    for (int i = 0; i < changes; i++) {
      change(cluster, count, "hand-over");
      change(cluster, count, "SIGKILL");
    }
  }

  /** Whether so many names disturb the cluster's own election, or pile anything up. */
  private void hold(SessionLoad nodes, int count, int minutes) throws Exception {
    nodes.processes.startAll();
    int leader = nodes.awaitSettled();
    nodes.attach(leader);
    nodes.lead(count / sessions, MOST_TOGETHER);
    Markdown.table(
        "minute | term | names lost | longest time between two heartbeats | CPU of the leader | its old generation | resident");
    for (int minute = 1; minute <= minutes; minute++) {
      Observation observation = new Observation(nodes, leader);
      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      long longest = 0;
      JsonNode follower;
      do {
        follower = JSON.readTree(nodes.processes.get(ProcessCluster.after(leader), "/election"));
        longest =
            Math.max(
                longest, follower.path("members").path(leader - 1).path("lastContactMs").asLong());
        Thread.sleep(10);
      } while (System.nanoTime() < end);
      observation.end();
      double old =
          nodes
              .processes
              .get(leader, "/q/metrics")
              .lines()
              .filter(line -> line.startsWith("jvm_memory_used_bytes") && line.contains("Tenured"))
              .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
              .sum();
      Markdown.row(
          "%d | %s | %d | %d ms | %.1f %% | %.0f MiB | %.0f MiB",
          minute,
          follower.path("term"),
          nodes.lost,
          longest,
          observation.cpu(),
          old / (1 << 20),
          Readings.residentMebibytes(nodes.processes.pid(leader)));
    }
  }

  private void ask(SessionLoad cluster, int each, int together, int leader) throws Exception {
    int before = cluster.leads();
    if (each * sessions <= before) {
      return;
    }
    Observation observation = new Observation(cluster, leader);
    cluster.lead(each, together);
    observation.end();
    int more = cluster.leads() - before;
    grants.add(
        Markdown.format(
            "%s | %d | %,d | %,.0f | %.0f %% | %,.0f",
            cluster,
            Math.min(together, more / sessions),
            more,
            more / observation.seconds(),
            observation.cpu(),
            more / observation.seconds() / observation.cpu() * 100));
  }

  private void change(SessionLoad cluster, int count, String how) throws Exception {
    int leader = cluster.awaitSettled();
    cluster.turnTo(leader);
    Thread.sleep(SessionLoad.TTL_MILLIS);
    int lostBefore = cluster.lost;
    long term = cluster.lastTerm();
    long begin = System.nanoTime();
    if (how.equals("SIGKILL")) {
      cluster.kill(leader);
    } else {
      cluster.handOver(leader, ProcessCluster.after(leader));
    }
    int next = cluster.awaitLeaderBeside(leader);
    double led = Samples.millisSince(begin);
    cluster.await("all names are renewed", () -> cluster.isRenewedAfter(term));
    double renewed = Samples.millisSince(begin);
    progress(cluster, Markdown.format("%s: node %d leads", how, next));
    afterwards.add(
        Markdown.format(
            "%,d | %s | %s | %.0f ms | %.0f ms | %d",
            count, how, cluster, led, renewed, cluster.lost - lostBefore));
    if (how.equals("SIGKILL")) {
      cluster.processes.start(leader);
    }
  }

  private static void progress(SessionLoad cluster, String what) {
    System.err.println(cluster + ": " + what);
  }

  /** The work of a leader in a stretch of time. */
  private static final class Observation {

    private final SessionLoad cluster;
    private final int leader;
    private final long term;
    private long nanos = -System.nanoTime();
    private long ticks;
    private long keepAlives;

    Observation(SessionLoad cluster, int leader) throws IOException {
      this.cluster = cluster;
      this.leader = leader;
      this.term = cluster.lastTerm();
      this.ticks = -Readings.ticks(cluster.processes.pid(leader));
      this.keepAlives = -cluster.keepAlives;
    }

    void end() throws IOException {
      nanos += System.nanoTime();
      ticks += Readings.ticks(cluster.processes.pid(leader));
      keepAlives += cluster.keepAlives;
      if (cluster.lastTerm() != term) {
        progress(cluster, "ANOTHER NODE LEADS: what was just measured is worth nothing");
      }
    }

    double seconds() {
      return nanos / 1e9;
    }

    double cpu() {
      return ticks / seconds();
    }

    double keepAlives() {
      return keepAlives / seconds();
    }
  }
}

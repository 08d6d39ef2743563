package io.election.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.ProcessCluster;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures named elections and etcd's leases in turns. With {@code --hold MINUTES} it only keeps
 * the highest number of names on our nodes for so long.
 *
 * <p>Both sides do the same: each of the sessions, which etcd calls leases, has a connection of its
 * own to the leader, renews itself as the side's own client library does, and leads an equal share
 * of the names. Ours sends keep-alives on a WebSocket and all else as HTTP requests; etcd's sends
 * gRPC, with one stream for the keep-alives of a lease. One thread of this program is the client of
 * both.
 */
final class NamedElectionsBenchmark {
  /** The rest keeps the compiler of a young JVM out of the figures; etcd rests as long. */
  private static final Duration BEFORE_IDLE = Duration.ofSeconds(8);

  /** Both sides renew at full speed for so long before anything is measured. */
  private static final Duration PRACTICE = Duration.ofSeconds(4);

  private static final Duration FULL_SPEED = Duration.ofSeconds(5);

  /** Each of our sessions has read the members once on its stream by then. */
  private static final Duration BEFORE_HOLDING = Duration.ofSeconds(8);

  /** So many names each session asks for one after the other, and the rest together. */
  private static final int ONE_BY_ONE = 10;

  /** etcd takes at most 128 in a transaction. */
  private static final int MOST_TOGETHER = 100;

  /** The JVM flags for so many clients: a heap that need not grow, in large pages. */
  static final String FLAGS =
      "-Xms256m -Xmx256m -Xmn160m -XX:SurvivorRatio=3 -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
          + " -XX:+UseTransparentHugePages";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
  private final List<Integer> names;
  private final int sessions;
  private final int ttlMillis;
  private final int seconds;
  private final int handOvers;
  private final int kills;
  private final int killsOfEtcd;
  private final int secondsBeforeChange;
  private final String transport;
  private final String tls;
  private final @Nullable NodeCertificates certificates;
  private final int minutesToHold;
  private final List<String> contenders;
  private final List<String> flags;
  private final ProcessCluster.Launcher launcher;

  private final List<String> grants = new ArrayList<>();
  private final List<String> rest = new ArrayList<>();
  private final List<String> hurry = new ArrayList<>();
  private final List<String> afterwards = new ArrayList<>();

  NamedElectionsBenchmark(BenchmarkOptions options) throws IOException {
    names = options.numbers("--names", "1000,10000,100000");
    sessions = options.number("--sessions", 1_000);
    ttlMillis = options.number("--ttl", 5) * 1_000;
    seconds = options.number("--seconds", 10);
    handOvers = options.count("--hand-overs", 3);
    kills = options.count("--kills", 3);
    killsOfEtcd = options.count("--kills-of-etcd", kills);
    // By default the node that was started after the last kill has finished its warm-up.
    secondsBeforeChange = options.number("--seconds-before-change", 20);
    transport = options.choices("--transport", "stream", "stream,rest").get(0);
    minutesToHold = options.number("--hold", 0);
    tls = options.choices("--tls", "none", "none,p256,rsa2048").get(0);
    boolean hasTls = !tls.equals("none");
    contenders =
        options.choices("--contenders", hasTls ? "election" : "election,etcd", "election,etcd");
    // This jar runs without node.flags, and by default without a flag for the compilers.
    String plainJar = options.text("--plain-jar", "");
    String usualFlags = plainJar.isEmpty() ? FLAGS : FLAGS.replace(" -XX:TieredStopAtLevel=1", "");
    flags = List.of(options.text("--flags", usualFlags).split(" "));
    options.check();
    if (hasTls && minutesToHold > 0) {
      throw new BenchmarkOptions.Unusable("--tls does not work with --hold");
    }
    List<String> settings = new ArrayList<>(List.of("election.transport=" + transport));
    certificates = hasTls ? NodeCertificates.create(tls) : null;
    if (certificates != null) {
      settings.addAll(certificates.settings());
    }
    launcher =
        plainJar.isEmpty()
            ? Programs.node(flags, settings)
            : Programs.plainNode(Path.of(plainJar), flags, settings);
  }

  void run() throws Exception {
    if (minutesToHold > 0) {
      try (SessionLoad nodes = new NodeSessions(launcher, null, vertx, sessions, ttlMillis)) {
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
                ? new EtcdSessions(certificates, vertx, sessions, ttlMillis)
                : new NodeSessions(launcher, certificates, vertx, sessions, ttlMillis)) {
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
        "names | leadership of the cluster ends by | cluster | another node leads | all names renewed | CPU of the new leader until then | names lost",
        afterwards);
  }

  private static void print(String columns, List<String> rows) {
    Markdown.table(columns);
    rows.forEach(row -> Markdown.row("%s", row));
  }

  private void describe(double elapsed, double others) throws Exception {
    Markdown.line(
        "%s, node.jar on %s with %s, %s; data on %s.",
        Readings.machine(),
        transport,
        String.join(" ", flags),
        contenders.contains("etcd")
            ? LoggedProcess.run("etcd", "--version").split("\n", 2)[0]
            : "no etcd",
        Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir"))).type());
    Markdown.line(
        "%d sessions with a ttl of %d ms and TLS %s; %.0f s in all, in which other processes took %.0f %% of a core.",
        sessions, ttlMillis, tls, elapsed, others);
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
    Thread.sleep(PRACTICE.toMillis());
    cluster.hurry(false);

    if (cluster.awaitSettled() != leader) {
      progress(cluster, "the leader has changed unasked");
      leader = cluster.awaitSettled();
    }
    int each = count / sessions;
    ask(cluster, Math.min(each, ONE_BY_ONE), 1, leader);
    ask(cluster, each, MOST_TOGETHER, leader);

    leader = cluster.awaitSettled();
    Thread.sleep(BEFORE_HOLDING.toMillis());
    progress(cluster, "holding, with the leader in process " + cluster.processes.pid(leader));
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
    // Each session begins to hurry with its next keep-alive.
    Thread.sleep(ttlMillis * 2 / 5);
    Observation hurrying = new Observation(cluster, leader);
    progress(cluster, "full speed");
    Thread.sleep(FULL_SPEED.toMillis());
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

    for (int i = 0; i < handOvers; i++) {
      change(cluster, count, "hand-over");
    }
    for (int i = 0; i < (cluster instanceof EtcdSessions ? killsOfEtcd : kills); i++) {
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
    int lostEarlier = cluster.lost;
    cluster.turnTo(leader);
    Thread.sleep(secondsBeforeChange * 1_000L);
    if (cluster.awaitSettled() != leader) {
      progress(
          cluster, "the leader has changed unasked, " + (cluster.lost - lostEarlier) + " lost");
      leader = cluster.awaitSettled();
      cluster.turnTo(leader);
    }
    int lostBefore = cluster.lost;
    long term = cluster.lastTerm();
    long[] ticks = new long[ProcessCluster.NODES.size() + 1];
    for (int node : ProcessCluster.beside(leader)) {
      ticks[node] = Readings.ticks(cluster.processes.pid(node));
    }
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
    double processorSeconds = (Readings.ticks(cluster.processes.pid(next)) - ticks[next]) / 100.0;
    // A holder that was too late learns so only when its lease is over.
    Thread.sleep(Math.max(0, ttlMillis - (long) renewed));
    progress(
        cluster,
        Markdown.format(
            "%s: node %d leads, renewed after %.0f ms, %d lost",
            how, next, renewed, cluster.lost - lostBefore));
    afterwards.add(
        Markdown.format(
            "%,d | %s | %s | %.0f ms | %.0f ms | %.1f s | %d",
            count, how, cluster, led, renewed, processorSeconds, cluster.lost - lostBefore));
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

package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Measures {@code node.jar} with each store, with shorter timeouts, with TLS, or against another
 * jar.
 */
final class NodesBenchmark {

  private static final String KINDS = "start,idle,failover,handover,handover-by-log,tls";
  private static final String SPREAD = " | trials | min | median | p95 | max";
  private static final List<String> STORES = List.of("file", "h2");
  private static final List<List<String>> FLAGS = List.of(List.of(), Programs.SMALL_HEAP);

  private record Timing(String name, List<String> settings) {}

  private static final List<Timing> TIMINGS =
      List.of(
          new Timing("500-1000 ms, heartbeat 100 ms (default)", List.of()),
          new Timing(
              "150-300 ms, heartbeat 50 ms",
              List.of(
                  "election.timeout.min=150ms",
                  "election.timeout.max=300ms",
                  "election.heartbeat-interval=50ms")));

  private interface Trial {
    double milliseconds(PolledCluster cluster) throws Exception;
  }

  private final long seed = System.nanoTime();
  private final Random random = new Random(seed);
  private final List<String> kinds;
  private final int trials;
  private final int idleSeconds;
  private final String otherJar;

  /** By the first cells of their row. */
  private final Map<String, Samples> taken = new LinkedHashMap<>();

  NodesBenchmark(BenchmarkOptions options) {
    kinds = options.choices("--measure", KINDS, KINDS);
    trials = options.number("--trials", 30);
    idleSeconds = options.number("--idle", 40);
    otherJar = options.text("--against", "");
    options.check();
    Programs.require(Programs.JAR, "run `mvn -DskipTests package`");
  }

  void run() throws Exception {
    Markdown.line(
        "%s, node.jar %.1f MB, seed %d", Readings.machine(), Files.size(Programs.JAR) / 1e6, seed);
    if (!otherJar.isEmpty()) {
      compareWith(Path.of(System.getProperty("caller.dir", "")).resolve(otherJar).toAbsolutePath());
      return;
    }
    for (String kind : kinds) {
      switch (kind) {
        case "start" -> start();
        case "idle" -> idle();
        case "failover" -> failOver();
        case "tls" -> mutualTls();
        default -> handOver(kind.equals("handover-by-log"));
      }
    }
  }

  private static ProcessCluster.Launcher nodes(
      String store, List<String> flags, List<String> settings) {
    return Programs.node(
        Programs.JAR,
        flags,
        Stream.concat(settings.stream(), Stream.of("election.storage=" + store)).toList());
  }

  /** From the start of one process to its first answer, and of three to the first leader. */
  private void start() throws Exception {
    for (List<String> flags : FLAGS) {
      String with = flags.isEmpty() ? "" : " (flags of `cluster`)";
      for (int trial = 0; trial < trials; trial++) {
        try (PolledCluster one = new PolledCluster(nodes("file", flags, List.of()))) {
          add("one node" + with + " | it answers", one.startOne());
        }
        try (PolledCluster three = new PolledCluster(nodes("file", flags, List.of()))) {
          add("three nodes" + with + " | one leads", three.startAll());
        }
      }
    }
    print("start of | until");
  }

  /** Memory and processor time of nodes that only exchange heartbeats. */
  private void idle() throws Exception {
    Markdown.table("nodes | flags | role | resident | CPU of one core");
    for (String store : STORES) {
      for (List<String> flags : FLAGS) {
        try (PolledCluster cluster = new PolledCluster(nodes(store, flags, List.of()))) {
          watchIdle(
              Map.of("3, " + store + " | " + (flags.isEmpty() ? "none" : "of `cluster`"), cluster));
        }
      }
    }
  }

  private void watchIdle(Map<String, PolledCluster> clusters) throws Exception {
    for (PolledCluster cluster : clusters.values()) {
      cluster.startAll();
      cluster.awaitSettled();
    }
    // A node that has just started still compiles.
    Thread.sleep(idleSeconds * 500L);
    for (PolledCluster cluster : clusters.values()) {
      cluster.beginIdle();
    }
    SECONDS.sleep(idleSeconds);
    for (var each : clusters.entrySet()) {
      each.getValue().printIdle(each.getKey(), idleSeconds);
    }
  }

  private void failOver() throws Exception {
    for (String store : STORES) {
      for (Timing timing : TIMINGS) {
        repeat(store, timing.name(), timing.settings(), cluster -> cluster.failOver(random));
      }
    }
    print("store | timeouts");
  }

  private void handOver(boolean byLog) throws Exception {
    for (String store : STORES) {
      for (boolean bySignal : List.of(false, true)) {
        repeat(
            store,
            bySignal ? "SIGTERM" : "`POST /election/transfer`",
            List.of(),
            cluster ->
                byLog
                    ? cluster.handOverByLog(bySignal, random)
                    : cluster.handOverWatched(bySignal, random));
      }
    }
    print("store | leadership ends by");
  }

  private void repeat(String store, String what, List<String> settings, Trial trial)
      throws Exception {
    try (PolledCluster cluster = new PolledCluster(nodes(store, Programs.SMALL_HEAP, settings))) {
      cluster.startAll();
      for (int done = 0; done < trials; done++) {
        add(store + " | " + what, trial.milliseconds(cluster));
      }
    }
  }

  /** Idle nodes and fail-over with mutual TLS and without, in turns on two clusters. */
  private void mutualTls() throws Exception {
    ProcessCluster.Launcher nodes = nodes("file", Programs.SMALL_HEAP, List.of());
    try (PolledCluster plain = new PolledCluster(nodes);
        PolledCluster secured = PolledCluster.withMutualTls(nodes)) {
      Map<String, PolledCluster> clusters = new LinkedHashMap<>();
      clusters.put("plain", plain);
      clusters.put("mutual TLS", secured);
      Markdown.table("members | role | resident | CPU of one core");
      watchIdle(clusters);
      for (int trial = 0; trial < trials; trial++) {
        for (var each : clusters.entrySet()) {
          plain.awaitSettled();
          secured.awaitSettled();
          add(each.getKey(), each.getValue().failOver(random));
        }
      }
    }
    print("members");
  }

  /** This jar and another one in turns, so that a busy machine slows both. */
  private void compareWith(Path other) throws Exception {
    Programs.require(other, "--against names a node.jar");
    List<String> steps = List.of("three nodes, until one leads", "SIGKILL", "transfer", "SIGTERM");
    List<String> names = List.of("this jar", "the other");
    steps.forEach(step -> names.forEach(name -> taken.put(step + " | " + name, new Samples())));
    for (int trial = 0; trial < trials; trial++) {
      for (String name : names) {
        Path jar = name.equals("this jar") ? Programs.JAR : other;
        try (PolledCluster cluster =
            new PolledCluster(Programs.node(jar, Programs.SMALL_HEAP, List.of()))) {
          add(steps.get(0) + " | " + name, cluster.startAll());
          add(steps.get(1) + " | " + name, cluster.failOver(random));
          add(steps.get(2) + " | " + name, cluster.handOverByLog(false, random));
          add(steps.get(3) + " | " + name, cluster.handOverByLog(true, random));
        }
      }
    }
    print("what | jar");
  }

  private void add(String row, double milliseconds) {
    Samples samples = taken.computeIfAbsent(row, first -> new Samples());
    samples.add(milliseconds);
    Markdown.progress(row, samples.count(), trials);
  }

  private void print(String firstColumns) {
    Markdown.table(firstColumns + SPREAD);
    taken.forEach(
        (row, samples) ->
            Markdown.row("%s | %d | %s", row, samples.count(), samples.cells(0, 0.5, 0.95, 1)));
    taken.clear();
  }
}

package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Pins three nodes with default timings to one core, beside {@code --busy} loops. It measures the
 * first minute, then {@code --rest} seconds in which nothing fails, and then {@code --trials}
 * freezes and kills of the leader.
 *
 * <p>{@code --baseline} names the directory of another version, whose contenders begin with {@code
 * old-}. With {@code --cores N}, that many contenders run at a time, each on a core of its own. The
 * logs stay in {@code target/small-share}.
 */
final class SmallShareBenchmark {

  private static final String CONTENDERS = "jar,launcher,etcd";
  private static final String OLD_CONTENDERS = "old-jar,old-launcher,";

  private final int cores;
  private final int busyLoops;
  private final int secondsOfRest;
  private final int trials;
  private final List<ClusterKind> contenders;

  /** By contender, and then by row. */
  private final Map<String, Map<String, String>> cells = new ConcurrentHashMap<>();

  SmallShareBenchmark(BenchmarkOptions options) {
    cores = options.number("--cores", 1);
    busyLoops = options.count("--busy", 4);
    secondsOfRest = options.count("--rest", 300);
    trials = options.count("--trials", 3);
    String baseline = options.text("--baseline", "");
    String all = baseline.isEmpty() ? CONTENDERS : OLD_CONTENDERS + CONTENDERS;
    List<String> names = options.choices("--contenders", all, all);
    options.check();
    Programs.require("taskset");
    if (cores > Runtime.getRuntime().availableProcessors()) {
      throw new BenchmarkOptions.Unusable("--cores is more than this machine has");
    }
    contenders =
        names.stream()
            .map(
                name ->
                    contender(name, name.startsWith("old-") ? Path.of(baseline) : Programs.ROOT))
            .toList();
  }

  private static ClusterKind contender(String name, Path home) {
    if (name.equals(ClusterKind.ETCD)) {
      return ClusterKind.of(name, false, false);
    }
    Path jar = home.toAbsolutePath().resolve("distribution/node.jar");
    Programs.require(jar, "run `mvn -DskipTests package`");
    if (name.endsWith("jar")) {
      return ClusterKind.node(name, Programs.nodeOf(LocalHost.jdk("java"), "-jar", jar.toString()));
    }
    // The launcher ignores an archive that is older than the jar.
    if (jar.resolveSibling("node.jsa").toFile().lastModified() <= jar.toFile().lastModified()) {
      throw new BenchmarkOptions.Unusable(
          "the class archive is missing or outdated: run `./election class-data` in " + home);
    }
    return ClusterKind.node(
        name, Programs.nodeOf(home.toAbsolutePath().resolve("election").toString()));
  }

  /** The busy loops end with this program, as all of its children do. */
  void run() throws IOException, InterruptedException {
    Queue<ClusterKind> waiting = new ConcurrentLinkedQueue<>(contenders);
    List<Thread> turns = new ArrayList<>();
    for (int core = 0; core < cores; core++) {
      for (int loop = 0; loop < busyLoops; loop++) {
        new ProcessBuilder(Programs.pinned(core, List.of("sh", "-c", "while :; do :; done")))
            .start();
      }
      int own = core;
      turns.add(new Thread(() -> takeTurns(waiting, own), "core-" + core));
    }
    turns.forEach(Thread::start);
    for (Thread turn : turns) {
      turn.join();
    }
    print();
  }

  private void takeTurns(Queue<ClusterKind> waiting, int core) {
    for (ClusterKind next = waiting.poll(); next != null; next = waiting.poll()) {
      try (LoggedCluster cluster = new LoggedCluster(next.pinnedTo(core), new Random(1))) {
        cluster.keepLogsIn(Path.of("target/small-share", next.name()).toAbsolutePath());
        cells.put(next.name(), measure(cluster));
        System.err.println(next.name() + ": " + cells.get(next.name()));
      } catch (Exception | AssertionError failure) {
        Benchmarks.giveUp(failure);
      }
    }
  }

  private Map<String, String> measure(LoggedCluster cluster) throws Exception {
    Map<String, String> rows = new LinkedHashMap<>();
    // The times come from the logs, so the nodes get no request in their first minute.
    Instant launched = cluster.launch();
    NANOSECONDS.sleep(Duration.between(Instant.now(), launched.plusSeconds(60)).toNanos());
    double inFirstMinute = cluster.processorSeconds();
    rows.put("first leader, s", Markdown.format("%.1f", cluster.awaitStart(launched) / 1000));
    rows.put("processor seconds in the first minute", Markdown.format("%.1f", inFirstMinute));
    int leaderships = cluster.leaderships();
    rows.put("leaderships in the start", String.valueOf(leaderships));
    if (secondsOfRest > 0) {
      double before = cluster.processorSeconds();
      SECONDS.sleep(secondsOfRest);
      rows.put(
          "needless elections in the next " + secondsOfRest + " s",
          String.valueOf(cluster.leaderships() - leaderships));
      rows.put(
          "processor time meanwhile, % of a core",
          Markdown.format("%.1f", 100 * (cluster.processorSeconds() - before) / secondsOfRest));
    }
    if (trials > 0) {
      // The freezes come first, because each kill leaves a cold node behind.
      rows.put("leader frozen, until another leads, ms", failOvers(cluster, "STOP"));
      rows.put("leader killed, until another leads, ms", failOvers(cluster, "KILL"));
    }
    return rows;
  }

  private String failOvers(LoggedCluster cluster, String signal) throws Exception {
    Samples millis = new Samples();
    for (int trial = 1; trial <= trials; trial++) {
      boolean isLast = trial == trials && signal.equals("KILL");
      millis.add(isLast ? cluster.failOver(signal) : cluster.failOverAndRecover(signal));
    }
    return Markdown.format(
        "%,.0f (%,.0f to %,.0f)", millis.median(), millis.quantile(0), millis.quantile(1));
  }

  private void print() {
    Markdown.line("%s, %d busy loops, %d trials", Readings.machine(), busyLoops, trials);
    Markdown.table(
        "| " + contenders.stream().map(ClusterKind::name).collect(Collectors.joining(" | ")));
    List<Map<String, String>> columns =
        contenders.stream().map(each -> Objects.requireNonNull(cells.get(each.name()))).toList();
    for (String row : columns.get(0).keySet()) {
      Markdown.row(
          "%s | %s",
          row, columns.stream().map(column -> column.get(row)).collect(Collectors.joining(" | ")));
    }
  }
}

package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Measures several contenders in turns, each with a heartbeat of 100 ms and timeouts from 500 to
 * 1000 ms. Each cell has the median, the worst trial, and the ratio of the median to that of etcd.
 *
 * <p>{@code --cold N} trials have new processes. The {@code --trials N} after them have nodes that
 * have run for a while.
 *
 * <p>{@code --timings short} only kills leaders, with shorter timings. {@code --age SECONDS} only
 * kills leaders that have run for so long. {@code --auto MINUTES} lets our members tune their
 * timings for so long, and then freezes the leader. The last two leave out etcd by default: it has
 * no code to compile and does not tune itself.
 */
final class BesideEtcdBenchmark {

  private static final String KILL = "SIGKILL, until another leads (ms)";
  private static final String STOP = "SIGSTOP, until another leads (ms)";

  private static final String TRANSFER = "transfer, nobody leads for (ms)";
  private static final String COLD = "cold: ";

  /** A restarted node has compiled its heartbeats this long after it follows. */
  private static final int SECONDS_TO_WARM_UP = 15;

  private final int trials;
  private final int coldTrials;
  private final boolean isShort;
  private final int secondsOfAge;
  private final int minutesToTune;
  private final int secondsOfRest;
  private final List<ClusterKind> contenders;
  private final Random random = new Random(1);

  /** By row, and then by contender. */
  private final Map<String, Map<String, Samples>> figures = new LinkedHashMap<>();

  BesideEtcdBenchmark(BenchmarkOptions options) {
    trials = options.number("--trials", 30);
    coldTrials = options.number("--cold", 10);
    isShort = options.choices("--timings", "default", "default,short").contains("short");
    secondsOfAge = options.number("--age", 0);
    minutesToTune = options.number("--auto", 0);
    secondsOfRest = options.number("--rest", 180);
    List<String> names =
        options.choices(
            "--contenders",
            secondsOfAge + minutesToTune > 0 ? "rest" : "etcd,rest",
            ClusterKind.ALL);
    options.check();
    contenders =
        names.stream().map(name -> ClusterKind.of(name, isShort, minutesToTune > 0)).toList();
  }

  void run() throws Exception {
    boolean onlyKills = isShort || secondsOfAge > 0;
    boolean hasWarmTrials = minutesToTune == 0 && !onlyKills;
    int starts = hasWarmTrials ? coldTrials : trials;
    for (int trial = 1; trial <= starts; trial++) {
      for (ClusterKind contender : contenders) {
        Markdown.progress(contender.name(), trial, starts);
        try (LoggedCluster cluster = new LoggedCluster(contender, random)) {
          double start = cluster.boot();
          if (minutesToTune > 0) {
            tunedTrial(contender, cluster);
          } else if (onlyKills) {
            SECONDS.sleep(secondsOfAge);
            add(KILL, contender, cluster.failOver("KILL"));
          } else {
            add("three nodes start, until one leads (ms)", contender, start);
            add(COLD + TRANSFER, contender, cluster.transfer());
            add(COLD + STOP, contender, cluster.failOverAndRecover("STOP"));
            add(COLD + KILL, contender, cluster.failOverAndRecover("KILL"));
            add(COLD + "SIGTERM, nobody leads for (ms)", contender, cluster.terminate());
          }
        }
      }
    }
    if (hasWarmTrials) {
      restAndWarmTrials();
    }
    print();
  }

  private void tunedTrial(ClusterKind contender, LoggedCluster cluster) throws Exception {
    SECONDS.sleep(minutesToTune * 60L - 20);
    cluster.beginRest();
    SECONDS.sleep(20);
    cluster.endRest(20).forEach((row, figure) -> add(row, contender, figure));
    add("false elections", contender, cluster.leaderships() - 1);
    add(STOP, contender, cluster.failOver("STOP"));
  }

  /** All rest at once, and the last third is measured. */
  private void restAndWarmTrials() throws Exception {
    System.err.println(secondsOfRest + " seconds of rest");
    Map<ClusterKind, LoggedCluster> clusters = new LinkedHashMap<>();
    try {
      for (ClusterKind contender : contenders) {
        LoggedCluster cluster = new LoggedCluster(contender, random);
        clusters.put(contender, cluster);
        cluster.boot();
      }
      Thread.sleep(secondsOfRest * 2_000L / 3);
      for (LoggedCluster cluster : clusters.values()) {
        cluster.beginRest();
      }
      Thread.sleep(secondsOfRest * 1_000L / 3);
      for (var each : clusters.entrySet()) {
        each.getValue()
            .endRest(secondsOfRest / 3.0)
            .forEach((row, figure) -> add(row, each.getKey(), figure));
      }
      for (int trial = 1; trial <= trials; trial++) {
        Markdown.progress("all", trial, trials);
        warmTrial(clusters);
        if (trial < trials) {
          SECONDS.sleep(SECONDS_TO_WARM_UP);
        }
      }
    } finally {
      clusters.values().forEach(LoggedCluster::close);
    }
  }

  /** The killed nodes start after the last measurement, since a start needs the processors. */
  private void warmTrial(Map<ClusterKind, LoggedCluster> clusters) throws Exception {
    for (var each : clusters.entrySet()) {
      add(TRANSFER, each.getKey(), each.getValue().transfer());
      add(STOP, each.getKey(), each.getValue().failOverAndRecover("STOP"));
      add(KILL, each.getKey(), each.getValue().failOver("KILL"));
    }
    for (LoggedCluster cluster : clusters.values()) {
      cluster.restartKilled();
    }
    for (LoggedCluster cluster : clusters.values()) {
      cluster.settle();
    }
  }

  private void add(String row, ClusterKind contender, double figure) {
    figures
        .computeIfAbsent(row, first -> new LinkedHashMap<>())
        .computeIfAbsent(contender.name(), first -> new Samples())
        .add(figure);
  }

  private void print() {
    Markdown.line("%s, %d trials", Readings.machine(), trials);
    Markdown.table(
        "| " + contenders.stream().map(ClusterKind::name).collect(Collectors.joining(" | ")));
    figures.forEach(
        (row, columns) -> {
          Samples etcd = columns.get(ClusterKind.ETCD);
          Markdown.row(
              "%s | %s",
              row,
              columns.values().stream()
                  .map(samples -> cell(row, samples, etcd))
                  .collect(Collectors.joining(" | ")));
        });
  }

  private static String cell(String row, Samples samples, @Nullable Samples etcd) {
    String format = row.contains("%") ? "%.2f" : samples.count() == 1 ? "%,.0f" : "%,.0f (%,.0f)";
    String figure = Markdown.format(format, samples.median(), samples.quantile(1));
    return etcd == null || etcd.equals(samples) || etcd.median() <= 0
        ? figure
        : Markdown.format("%s, %.2f x etcd", figure, samples.median() / etcd.median());
  }
}

package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Measures several contenders in turns, each with a heartbeat of 100 ms and timeouts from 500 to
 * 1000 ms. Each cell has the median, the 90th percentile and the worst trial, and the ratio of the
 * median to that of etcd.
 *
 * <p>{@code --cold N} trials have new processes. The {@code --trials N} after them have nodes that
 * have run for {@code --rest} seconds. Each of them ends with a kill, and the restarted node
 * follows for {@code --warm-up} seconds before the next.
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

  private final int trials;
  private final int coldTrials;
  private final boolean isShort;
  private final int secondsOfAge;
  private final int minutesToTune;
  private final int secondsOfRest;
  private final int secondsToWarmUp;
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
    secondsToWarmUp = options.count("--warm-up", 15);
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
            cluster.settle();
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
        warmTrial(clusters.values());
        if (trial < trials) {
          SECONDS.sleep(secondsToWarmUp);
        }
      }
    } finally {
      clusters.values().forEach(LoggedCluster::close);
    }
  }

  /** The killed nodes start after the last measurement, since a start needs the processors. */
  private void warmTrial(Collection<LoggedCluster> clusters) throws Exception {
    for (LoggedCluster cluster : clusters) {
      time(STOP, cluster, () -> cluster.failOver("STOP"));
    }
    clusters.forEach(LoggedCluster::thaw);
    LoggedCluster.settleAll(clusters);
    for (LoggedCluster cluster : clusters) {
      time(TRANSFER, cluster, cluster::transfer);
    }
    LoggedCluster.settleAll(clusters);
    for (LoggedCluster cluster : clusters) {
      time(KILL, cluster, () -> cluster.failOver("KILL"));
    }
    clusters.forEach(LoggedCluster::restartKilled);
    LoggedCluster.settleAll(clusters);
  }

  private void time(String row, LoggedCluster cluster, Callable<Double> change) throws Exception {
    cluster.awaitRandomPhase();
    cluster.time(change).forEach((column, millis) -> add(row, column, millis));
  }

  private void add(String row, ClusterKind contender, double figure) {
    add(row, contender.name(), figure);
  }

  private void add(String row, String column, double figure) {
    figures
        .computeIfAbsent(row, first -> new LinkedHashMap<>())
        .computeIfAbsent(column, first -> new Samples())
        .add(figure);
  }

  private void print() {
    Markdown.line("%s, %d trials", Readings.machine(), trials);
    List<String> names =
        figures.values().stream()
            .flatMap(row -> row.keySet().stream())
            .distinct()
            .sorted()
            .toList();
    Markdown.table("median (90th percentile; worst) | " + String.join(" | ", names));
    figures.forEach(
        (row, columns) ->
            Markdown.row(
                "%s | %s",
                row,
                names.stream()
                    .map(name -> cell(row, columns.get(name), columns.get(ClusterKind.ETCD)))
                    .collect(Collectors.joining(" | "))));
  }

  private static String cell(String row, @Nullable Samples samples, @Nullable Samples etcd) {
    if (samples == null) {
      return "";
    }
    String format =
        row.contains("%") ? "%.2f" : samples.count() == 1 ? "%,.0f" : "%,.0f (%,.0f; %,.0f)";
    String figure =
        Markdown.format(format, samples.median(), samples.quantile(0.9), samples.quantile(1));
    return etcd == null || etcd.equals(samples) || etcd.median() <= 0
        ? figure
        : Markdown.format("%s, %.2f x etcd", figure, samples.median() / etcd.median());
  }
}

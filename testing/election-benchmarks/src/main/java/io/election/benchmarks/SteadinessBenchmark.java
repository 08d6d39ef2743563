package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.MINUTES;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Counts the elections of clusters in which nothing fails. They run at the same time, so that they
 * meet the same stalls of the machine. {@code --busy} threads keep the processors busy; with 0, the
 * load is whatever else runs on the machine.
 */
final class SteadinessBenchmark {

  private final int minutes;
  private final int busyThreads;
  private final List<ClusterKind> contenders;

  SteadinessBenchmark(BenchmarkOptions options) {
    minutes = options.number("--minutes", 60);
    busyThreads = options.number("--busy", 0);
    List<String> names = options.choices("--contenders", "rest,stream", ClusterKind.ALL);
    options.check();
    contenders = names.stream().map(name -> ClusterKind.of(name, false, false)).toList();
  }

  void run() throws Exception {
    List<LoggedCluster> clusters = new ArrayList<>();
    try {
      for (ClusterKind contender : contenders) {
        LoggedCluster cluster = new LoggedCluster(contender, new Random(1));
        clusters.add(cluster);
        cluster.boot();
      }
      // The start of one cluster may have caused elections in another.
      List<Integer> before = leaderships(clusters);
      for (int i = 0; i < busyThreads; i++) {
        Thread busy = new Thread(SteadinessBenchmark::spin, "busy-" + i);
        busy.setDaemon(true);
        busy.start();
      }
      for (int minute = 1; minute <= minutes; minute++) {
        MINUTES.sleep(1);
        Markdown.progress("leaderships " + leaderships(clusters) + ", minute", minute, minutes);
      }
      List<Integer> after = leaderships(clusters);
      Markdown.table("cluster | unwanted elections in " + minutes + " min");
      for (int i = 0; i < clusters.size(); i++) {
        // A cluster that has lost its nodes holds no elections either. This fails for it.
        clusters.get(i).transfer();
        clusters.get(i).settle();
        Markdown.row("%s | %d", contenders.get(i).name(), after.get(i) - before.get(i));
      }
    } finally {
      clusters.forEach(LoggedCluster::close);
    }
  }

  private static List<Integer> leaderships(List<LoggedCluster> clusters) throws IOException {
    List<Integer> counts = new ArrayList<>();
    for (LoggedCluster cluster : clusters) {
      counts.add(cluster.leaderships());
    }
    return counts;
  }

  private static void spin() {
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
  }
}

package io.election.benchmarks;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Asks one node after the other for its health, to see whether a stranger gets through a crowd. */
final class HealthProbes implements AutoCloseable {

  /** The exit code of curl for a node that does not listen yet. */
  private static final int NOT_LISTENING = 7;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> probing;
  private int asked;
  private int unanswered;
  private double longestMillis;

  HealthProbes(CrowdedCluster cluster, List<Integer> nodes) {
    probing =
        thread.scheduleWithFixedDelay(
            () -> probe(cluster, nodes.get(asked++ % nodes.size())), 1, 1, TimeUnit.SECONDS);
  }

  private void probe(CrowdedCluster cluster, int node) {
    long beganNanos = System.nanoTime();
    int exitCode = cluster.probe(node);
    longestMillis = Math.max(longestMillis, Samples.millisSince(beganNanos));
    unanswered += exitCode == 0 || exitCode == NOT_LISTENING ? 0 : 1;
  }

  /** Ends the probes, and returns the longest wait and the number of failures as a table's cell. */
  String finish() throws InterruptedException {
    close();
    thread.awaitTermination(1, TimeUnit.MINUTES);
    return Markdown.format("%.1f s; %d of %d", longestMillis / 1_000, unanswered, asked);
  }

  @Override
  public void close() {
    probing.cancel(false);
    thread.shutdown();
  }
}

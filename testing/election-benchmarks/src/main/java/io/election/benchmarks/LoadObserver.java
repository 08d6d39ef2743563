package io.election.benchmarks;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Looks at all nodes 50 times a second. */
final class LoadObserver {

  private static final Pattern LEASE =
      Pattern.compile("(?s).*\"(?:leaseRemainingMs|ownLeaseMs)\":(\\d+)");

  private final ProcessCluster nodes;
  private final int leader;
  private final Pattern silence;
  private final long firstTerm;
  private final long firstTicks;
  private final long begin = System.nanoTime();
  private final Thread thread = new Thread(this::look, "observation");
  private volatile boolean over;
  private volatile @Nullable Exception failure;
  private long lowestLease = Long.MAX_VALUE;
  private long longestSilence;
  private long longestAnswerNanos;

  LoadObserver(ProcessCluster nodes, int leader) throws IOException {
    this.nodes = nodes;
    this.leader = leader;
    this.silence = Pattern.compile("\\{\"id\":" + leader + ",[^}]*\"lastContactMs\":(\\d+)");
    this.firstTerm = term(nodes, leader);
    this.firstTicks = Readings.ticks(nodes.pid(leader));
    thread.start();
  }

  private void look() {
    try {
      while (!over) {
        for (int node = 1; node <= 3; node++) {
          long asked = System.nanoTime();
          String status = nodes.get(node, "/election");
          longestAnswerNanos = Math.max(longestAnswerNanos, System.nanoTime() - asked);
          if (node == leader) {
            lowestLease = Math.min(lowestLease, number(LEASE, status));
          } else {
            longestSilence = Math.max(longestSilence, number(silence, status));
          }
        }
        Thread.sleep(20);
      }
    } catch (IOException | InterruptedException ended) {
      failure = ended;
    }
  }

  static long term(ProcessCluster nodes, int node) throws IOException {
    return number(Pattern.compile("\"term\":(\\d+)"), nodes.get(node, "/election"));
  }

  private static long number(Pattern pattern, String status) {
    Matcher matcher = pattern.matcher(status);
    return matcher.find() ? Long.parseLong(matcher.group(1)) : -1;
  }

  void print(String what) throws Exception {
    over = true;
    thread.join();
    if (failure != null) {
      throw new IllegalStateException("not seen to the end: " + what, failure);
    }
    double resident = Readings.residentMebibytes(nodes.pid(leader));
    double elapsedSeconds = (System.nanoTime() - begin) / 1e9;
    double cpu = (Readings.ticks(nodes.pid(leader)) - firstTicks) / elapsedSeconds;
    Markdown.row(
        "%s | %d | %d ms | %d ms | %.0f ms | %.1f %% | %.0f MiB | %.0f MiB",
        what,
        term(nodes, leader) - firstTerm,
        lowestLease,
        longestSilence,
        longestAnswerNanos / 1e6,
        cpu,
        LocalHost.liveHeapKiB(nodes.pid(leader)) / 1024.0,
        resident);
  }
}

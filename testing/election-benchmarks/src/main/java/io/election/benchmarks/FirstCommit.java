package io.election.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Times the first commit of etcd's next leader, before which it serves no write or linearizable
 * read. etcd does not log that commit, so the winner is asked for its commit index. The requests
 * begin after the votes, so that they do not disturb the election. The result is too high by up to
 * two requests and the millisecond between them.
 */
final class FirstCommit implements Callable<Double> {

  private final ProcessCluster cluster;
  private final String leads;
  private final Map<Integer, Long> earlierBytes = new HashMap<>();
  private final long earlierIndex;

  /**
   * All members must be running and idle.
   *
   * @param leads the words with which the log reports the votes
   */
  FirstCommit(ProcessCluster cluster, String leads) throws IOException {
    this.cluster = cluster;
    this.leads = leads;
    long highest = 0;
    for (int node : ProcessCluster.NODES) {
      earlierBytes.put(node, Files.size(cluster.log(node)));
      highest = Math.max(highest, commitIndex(node));
    }
    earlierIndex = highest;
  }

  /** Waits for the next leader, and returns the milliseconds from its votes to its first commit. */
  @Override
  public Double call() throws Exception {
    int leader =
        cluster.awaitAny("a node wins", ProcessCluster.NODES, 1, node -> won(node).isPresent());
    cluster.awaitAny(
        "the leader commits", List.of(leader), 1, node -> commitIndex(node) > earlierIndex);
    Instant committed = Instant.now();
    return (double) Duration.between(won(leader).orElseThrow(), committed).toMillis();
  }

  private Optional<Instant> won(int node) throws IOException {
    try (InputStream log = Files.newInputStream(cluster.log(node))) {
      log.skipNBytes(earlierBytes.getOrDefault(node, 0L));
      return LoggedCluster.times(new String(log.readAllBytes(), UTF_8).lines(), leads).findFirst();
    }
  }

  private long commitIndex(int node) throws IOException {
    String status = cluster.ask(node, "/v3/maintenance/status", "{}");
    return Long.parseLong(status.replaceFirst("(?s).*\"raftIndex\":\"(\\d+)\".*", "$1"));
  }
}

package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Processes of {@link PartitionWorker}, and every ownership that they have reported. */
final class PartitionWorkers implements AutoCloseable {

  private final String engine;
  private final Duration ttl;
  private final List<Integer> ports;
  private final List<Process> processes = new ArrayList<>();

  /** For each partition, its ownerships by token. Guarded by this. */
  private final List<NavigableMap<Long, Tenure>> tenures =
      Stream.<NavigableMap<Long, Tenure>>generate(TreeMap::new)
          .limit(PartitionWorker.COUNT)
          .toList();

  private boolean isTokenShared;

  /** The worker owned the partition at the first time at the latest, and still at the second. */
  private record Tenure(Process worker, long fromNanos, long untilNanos, boolean hasEnded) {}

  PartitionWorkers(String engine, Duration ttl, List<Integer> ports) {
    this.engine = engine;
    this.ttl = ttl;
    this.ports = ports;
  }

  Process start() throws IOException {
    List<String> command =
        LocalHost.java(
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            PartitionWorker.class.getName(),
            engine,
            ttl.toString());
    ports.forEach(port -> command.add(port.toString()));
    Path log = Path.of("target", "partitions-" + engine + "-" + processes.size() + ".txt");
    Process process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    processes.add(process);
    Thread thread = new Thread(() -> hear(process));
    thread.setDaemon(true);
    thread.start();
    return process;
  }

  private void hear(Process process) {
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        add(process, line.split(" ", -1));
      }
    } catch (IOException | RuntimeException cutShort) {
      // It was killed while it wrote.
    }
  }

  private synchronized void add(Process worker, String[] words) {
    NavigableMap<Long, Tenure> ofPartition = tenures.get(Integer.parseInt(words[0]));
    long token = Long.parseLong(words[1]);
    Tenure known = ofPartition.get(token);
    isTokenShared |= known != null && !known.worker().equals(worker);
    long fromNanos = known == null ? Long.parseLong(words[3]) : known.fromNanos();
    ofPartition.put(
        token, new Tenure(worker, fromNanos, Long.parseLong(words[2]), words[4].equals("ends")));
    notifyAll();
  }

  /** Waits until these workers run all partitions, in even shares. */
  synchronized void awaitEven(List<Process> workers) throws InterruptedException {
    long sinceNanos = System.nanoTime();
    while (true) {
      IntSummaryStatistics shares =
          workers.stream().mapToInt(worker -> share(worker, sinceNanos)).summaryStatistics();
      if (shares.getSum() == PartitionWorker.COUNT && shares.getMax() - shares.getMin() <= 1) {
        return;
      }
      wait();
    }
  }

  private int share(Process worker, long sinceNanos) {
    int share = 0;
    for (NavigableMap<Long, Tenure> ofPartition : tenures) {
      Tenure last = ofPartition.isEmpty() ? null : ofPartition.lastEntry().getValue();
      if (last != null
          && last.worker().equals(worker)
          && !last.hasEnded()
          && last.untilNanos() > sinceNanos) {
        share++;
      }
    }
    return share;
  }

  /** How many times a partition has got an owner. */
  synchronized int moves() {
    return tenures.stream().mapToInt(NavigableMap::size).sum();
  }

  /** The longest time that a partition was without an owner after this worker had it. */
  synchronized Duration longestGapAfter(Process worker, long sinceNanos) {
    long longest = 0;
    for (NavigableMap<Long, Tenure> ofPartition : tenures) {
      Tenure former = null;
      for (Tenure next : ofPartition.values()) {
        if (former != null && former.worker().equals(worker) && next.fromNanos() > sinceNanos) {
          longest = Math.max(longest, next.fromNanos() - former.untilNanos());
        }
        former = next;
      }
    }
    return Duration.ofNanos(longest);
  }

  synchronized void requireNeverTwo() {
    assertThat(isTokenShared).as("two workers have one token").isFalse();
    for (NavigableMap<Long, Tenure> ofPartition : tenures) {
      long untilNanos = Long.MIN_VALUE;
      for (Tenure next : ofPartition.values()) {
        assertThat(next.fromNanos())
            .as("owners overlap: %s", ofPartition)
            .isGreaterThan(untilNanos);
        untilNanos = Math.max(untilNanos, next.untilNanos());
      }
    }
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}

package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Processes of {@link PartitionWorker}, and every ownership that they have reported. */
final class PartitionWorkers implements AutoCloseable {

  private final String engine;
  private final Duration ttl;
  private final List<Integer> ports;
  private final int workersInProcess;
  private final List<LoggedProcess> processes = new ArrayList<>();

  /** For each partition, its ownerships by token. Guarded by this. */
  private final List<NavigableMap<Long, Tenure>> tenures;

  private boolean isTokenShared;

  private record Worker(LoggedProcess process, int number) {}

  /** The worker owned the partition at the first time at the latest, and still at the second. */
  private record Tenure(Worker worker, long fromNanos, long untilNanos, boolean hasEnded) {}

  PartitionWorkers(
      String engine, Duration ttl, List<Integer> ports, int partitions, int workersInProcess) {
    this.engine = engine;
    this.ttl = ttl;
    this.ports = ports;
    this.workersInProcess = workersInProcess;
    this.tenures =
        Stream.<NavigableMap<Long, Tenure>>generate(TreeMap::new).limit(partitions).toList();
  }

  LoggedProcess start() throws IOException {
    List<String> command =
        LocalHost.java(
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            PartitionWorker.class.getName(),
            engine,
            ttl.toString(),
            String.valueOf(tenures.size()),
            String.valueOf(workersInProcess));
    ports.forEach(port -> command.add(port.toString()));
    Path log = Path.of("target", "partitions-" + engine + "-" + processes.size() + ".txt");
    LoggedProcess process = LoggedProcess.reporting(command, log, this::add);
    processes.add(process);
    return process;
  }

  private synchronized void add(LoggedProcess process, String line) {
    String[] words = line.split(" ", -1);
    Worker worker = new Worker(process, Integer.parseInt(words[0]));
    NavigableMap<Long, Tenure> ofPartition = tenures.get(Integer.parseInt(words[1]));
    long token = Long.parseLong(words[2]);
    Tenure known = ofPartition.get(token);
    isTokenShared |= known != null && !known.worker().equals(worker);
    long fromNanos = known == null ? Long.parseLong(words[4]) : known.fromNanos();
    ofPartition.put(
        token, new Tenure(worker, fromNanos, Long.parseLong(words[3]), words[5].equals("ends")));
  }

  /** Waits until the workers of these processes run all partitions, in even shares. */
  void awaitEven(List<LoggedProcess> running) {
    awaitEven(running, Duration.ZERO);
  }

  /** The same, but only reports count that are made when this time has passed. */
  void awaitEven(List<LoggedProcess> running, Duration after) {
    long sinceNanos = System.nanoTime() + after.toNanos();
    LocalHost.await(() -> System.nanoTime() > sinceNanos && isEven(running, sinceNanos));
  }

  private synchronized boolean isEven(List<LoggedProcess> running, long sinceNanos) {
    running.forEach(LoggedProcess::assertAlive);
    Map<Worker, Integer> shares = new HashMap<>();
    for (NavigableMap<Long, Tenure> ofPartition : tenures) {
      Tenure last = ofPartition.isEmpty() ? null : ofPartition.lastEntry().getValue();
      if (last == null
          || last.hasEnded()
          || last.untilNanos() <= sinceNanos
          || !running.contains(last.worker().process())) {
        return false;
      }
      shares.merge(last.worker(), 1, Integer::sum);
    }
    IntSummaryStatistics sizes =
        shares.values().stream().mapToInt(Integer::intValue).summaryStatistics();
    return shares.size() == running.size() * workersInProcess
        && sizes.getMax() - sizes.getMin() <= 1;
  }

  /** How many times a partition has got an owner. */
  synchronized int moves() {
    return tenures.stream().mapToInt(NavigableMap::size).sum();
  }

  /** The longest time that a partition was without an owner after this process had it. */
  synchronized Duration longestGapAfter(LoggedProcess process, long sinceNanos) {
    long longest = 0;
    for (NavigableMap<Long, Tenure> ofPartition : tenures) {
      Tenure former = null;
      for (Tenure next : ofPartition.values()) {
        if (former != null
            && former.worker().process().equals(process)
            && next.fromNanos() > sinceNanos) {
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
    processes.forEach(LoggedProcess::kill);
  }
}

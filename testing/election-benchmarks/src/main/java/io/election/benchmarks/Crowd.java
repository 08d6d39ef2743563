package io.election.benchmarks;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Runs a {@link CrowdProcess}, and notes when its clients lead. Thread-safe. */
final class Crowd implements AutoCloseable {

  static final int CORE = 1;

  /** The clients have recovered when all have led for longer than a lease from before a fault. */
  private static final Duration CALM = CrowdProcess.TTL.plusSeconds(1);

  private static final int LOOKS_BETWEEN_REPORTS = 25;

  private final int clients;
  private final Path log = Files.createTempFile("election-crowd", ".log");
  private final LoggedProcess process;
  private int leading;
  private int fewest;
  private long faultNanos = System.nanoTime();
  private long changedNanos = faultNanos;

  /** An overloaded process reports late, so its silence shows no recovery. */
  private long reportedNanos = faultNanos;

  /**
   * Starts the process, whose clients then join.
   *
   * @param classesFirst a class path that replaces classes of this version, or nothing
   * @param authority the file that vouches for the nodes, or nothing
   * @param flags further ones for its JVM
   */
  Crowd(
      String classesFirst,
      String engine,
      int clients,
      String urls,
      String authority,
      List<String> flags)
      throws IOException {
    this.clients = clients;
    String path = System.getProperty("java.class.path");
    // One process stands for the machines of all clients. So both compilers run, and a ClientHello
    // has only the key share that the nodes choose.
    List<String> command = new ArrayList<>(List.of(LocalHost.jdk("java")));
    command.addAll(flags);
    command.addAll(
        List.of(
            "-Xms1g",
            "-Djdk.tls.namedGroups=x25519",
            "-cp",
            classesFirst.isEmpty() ? path : classesFirst + File.pathSeparator + path,
            CrowdProcess.class.getName(),
            engine,
            String.valueOf(clients),
            urls,
            authority));
    // Only the nodes of a cluster have a core of their own.
    process =
        LoggedProcess.reporting(
            engine.equals("raft") ? Programs.pinned(CORE, command) : command,
            log,
            (crowd, line) -> note(Integer.parseInt(line)));
  }

  private synchronized void note(int count) {
    reportedNanos = System.nanoTime();
    if (count != leading) {
      changedNanos = reportedNanos;
    }
    leading = count;
    fewest = Math.min(fewest, count);
  }

  /** Returns the seconds from the start until all clients led; nothing if they took too long. */
  OptionalDouble awaitCalm() throws InterruptedException {
    return awaitRecovery(Duration.ofSeconds(30 + clients / 2));
  }

  synchronized void faultBegins() {
    fewest = leading;
    faultNanos = System.nanoTime();
    changedNanos = faultNanos;
  }

  /** Returns the seconds from the fault until all clients led again; nothing after the limit. */
  OptionalDouble awaitRecovery(Duration limit) throws InterruptedException {
    for (int look = 1; ; look++) {
      process.assertAlive();
      synchronized (this) {
        if (look % LOOKS_BETWEEN_REPORTS == 0) {
          Markdown.progress("clients that lead", leading, clients);
        }
        if (leading == clients && reportedNanos - changedNanos > CALM.toNanos()) {
          return OptionalDouble.of((changedNanos - faultNanos) / 1e9);
        } else if (leading < clients && Samples.millisSince(faultNanos) > limit.toMillis()) {
          return OptionalDouble.empty();
        }
      }
      Thread.sleep(200);
    }
  }

  /** Returns the most clients that did not lead at one time since the fault. */
  synchronized int mostLost() {
    return clients - fewest;
  }

  @Override
  public void close() {
    process.close();
    LocalHost.delete(log);
  }
}

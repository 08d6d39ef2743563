package io.election.engines;

import static java.util.Objects.requireNonNull;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;

/**
 * Processes that want to lead. Each says when it finds that it does, by the clock that all
 * processes of a machine share, and so it is known from outside whether there were ever two.
 */
public final class Candidates implements AutoCloseable {

  /** What a candidate prints once it has reached the server. */
  static final String TAKES_PART = "takes part";

  private final String engine;
  private final Duration ttl;
  private final List<LoggedProcess> processes = new ArrayList<>();
  private final Semaphore takesPart = new Semaphore(0);

  /** By token. Guarded by this. */
  private final SortedMap<Long, Reign> reigns = new TreeMap<>();

  /** The latest that cannot be. Guarded by this. */
  private String violation = "";

  /**
   * One leadership, as far as it is certain.
   *
   * @param fromNanos the process led at this time at the latest
   * @param untilNanos and still at this time at the earliest
   */
  public record Reign(LoggedProcess leader, long token, long fromNanos, long untilNanos) {}

  public Candidates(String engine, Duration ttl) {
    this.engine = engine;
    this.ttl = ttl;
  }

  /** Starts one more, and waits until it knows who leads. */
  public LoggedProcess start(List<Integer> ports) throws IOException {
    List<String> command =
        LocalHost.java(
            "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            CandidateProcess.class.getName(),
            engine,
            ttl.toString());
    ports.forEach(port -> command.add(port.toString()));
    LoggedProcess process = LoggedProcess.reporting(command, log(processes.size()), this::hear);
    processes.add(process);
    process.await(takesPart::tryAcquire);
    return process;
  }

  /** Of the one that was started with this number, from 0. */
  Path log(int number) {
    return Path.of("target", "candidate-" + engine + "-" + number + ".txt");
  }

  private void hear(LoggedProcess process, String line) {
    if (line.equals(TAKES_PART)) {
      takesPart.release();
      return;
    }
    String[] words = line.split(" ");
    add(process, Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
  }

  private synchronized void add(LoggedProcess process, long token, long before, long after) {
    Reign known = reigns.get(token);
    if (known != null && known.leader() != process) {
      violation = "two have the token " + token;
    }
    reigns.put(token, new Reign(process, token, known == null ? after : known.fromNanos(), before));
    notifyAll();
  }

  /** Waits until somebody leads by a higher token than this. */
  public synchronized Reign awaitLaterThan(long token) throws InterruptedException {
    while (reigns.tailMap(token + 1).isEmpty()) {
      wait();
    }
    return reign(reigns.lastKey());
  }

  /** Waits until somebody is known to lead after this moment, by whatever token. */
  public synchronized Reign awaitLeaderAt(long nanos) throws InterruptedException {
    while (reigns.isEmpty() || reign(reigns.lastKey()).untilNanos() < nanos) {
      wait();
    }
    return reign(reigns.lastKey());
  }

  /** Waits until somebody leads by a lease that the server gives from now on. */
  Reign awaitRenewal() throws InterruptedException {
    return awaitLeaderAt(System.nanoTime() + ttl.toNanos());
  }

  /** As far as it is known now. */
  public synchronized Reign reign(long token) {
    return requireNonNull(reigns.get(token));
  }

  synchronized Reign latest() {
    return reign(reigns.lastKey());
  }

  /**
   * @throws AssertionError if two led at one time, or tokens did not rise
   */
  public synchronized void requireNeverTwo() {
    if (!violation.isEmpty()) {
      throw new AssertionError(violation);
    }
    Reign before = null;
    for (Reign reign : reigns.values()) {
      if (before != null && reign.fromNanos() <= before.untilNanos()) {
        throw new AssertionError(reign + " began before the end of " + before);
      }
      before = reign;
    }
  }

  @Override
  public void close() {
    processes.forEach(LoggedProcess::kill);
  }
}

package io.election.benchmarks;

import io.election.client.finder.LeaderFinder;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.ProcessCluster;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** A cluster and the sessions that lead names on it. All sessions run on one event loop. */
abstract class SessionLoad implements AutoCloseable {

  /** Even with RSA, so many new sessions at once do not overload a node. */
  private static final int JOINING_TOGETHER = 50;

  /** Vert.x logs each broken connection, and a kill breaks a thousand. */
  private static final Logger VERTX_LOG = Logger.getLogger("io.vertx");

  final int ttlMillis;

  /** The longest wait for an answer that is not held back on request, as in the client library. */
  final int patienceMillis;

  /** Between two attempts, as in the client library. */
  final int pauseMillis;

  final ProcessCluster processes;
  final Vertx vertx;
  private final Context loop;
  private volatile int sessions;
  private int started;
  private final List<Candidate> candidates = new ArrayList<>();

  /** The processor time of the nodes that have ended. */
  private long ticksOfTheDead;

  volatile boolean isHurried;
  volatile long keepAlives;
  volatile int lost;

  SessionLoad(ProcessCluster.Launcher launcher, Vertx vertx, int sessions, int ttlMillis)
      throws IOException {
    this.ttlMillis = ttlMillis;
    this.patienceMillis = (int) LeaderFinder.patienceFor(Duration.ofMillis(ttlMillis)).toMillis();
    this.pauseMillis = ttlMillis / 20;
    this.processes = new ProcessCluster(launcher);
    this.vertx = vertx;
    this.loop = vertx.getOrCreateContext();
    this.sessions = sessions;
    VERTX_LOG.setLevel(Level.OFF);
  }

  abstract Candidate candidate(int number);

  abstract Future<Boolean> leads(int node);

  abstract Future<Boolean> follows(int node);

  abstract Future<?> move(int leader, int next);

  void kill(int node) throws IOException {
    ticksOfTheDead += Readings.ticks(processes.pid(node));
    processes.kill(node);
  }

  /** Waits until one node leads and the two others follow, and returns the leader. */
  int awaitSettled() throws Exception {
    return processes.awaitAny(
        "a node leads and the others follow", ProcessCluster.NODES, 20, this::isFollowedLeader);
  }

  private boolean isFollowedLeader(int node) throws Exception {
    for (int follower : ProcessCluster.beside(node)) {
      if (!isTrue(() -> follows(follower))) {
        return false;
      }
    }
    return isTrue(() -> leads(node));
  }

  int awaitLeaderBeside(int other) throws Exception {
    return processes.awaitAny(
        "a node leads", ProcessCluster.beside(other), 2, node -> isTrue(() -> leads(node)));
  }

  /** Ends all nodes, and returns their processor time. */
  long end() throws IOException {
    for (int node : ProcessCluster.NODES) {
      kill(node);
    }
    return ticksOfTheDead;
  }

  @Override
  public void close() {
    // Otherwise they would go on searching for their nodes while the next cluster is measured.
    onLoop(() -> candidates.forEach(Candidate::close));
    processes.close();
  }

  void handOver(int leader, int next) throws Exception {
    onLoop(() -> move(leader, next));
  }

  /** Asks on the event loop, since another thread can subscribe to a response after its end. */
  private boolean isTrue(Supplier<Future<Boolean>> question) throws Exception {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    onLoop(() -> question.get().otherwise(false).onSuccess(answer::complete));
    return answer.get(LoggedProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Begins all missing sessions, at this node. */
  void attach(int leader) throws Exception {
    loop.runOnContext(
        now -> {
          while (candidates.size() < sessions) {
            Candidate candidate = candidate(started++);
            candidate.node = leader;
            candidates.add(candidate);
            candidate.attach();
          }
        });
    await("all sessions are attached", () -> isRenewedAfter(0));
  }

  /**
   * Ends or begins sessions until so many lead one name each. Those of etcd are spread over its
   * members, which pass renewals on.
   */
  void resize(int count) throws Exception {
    sessions = Math.min(sessions, count);
    onLoop(
        () -> {
          while (candidates.size() > count) {
            candidates.remove(candidates.size() - 1).close();
          }
        });
    int leader = awaitSettled();
    int earlier = sessions;
    while (sessions < count) {
      sessions = Math.min(count, sessions + JOINING_TOGETHER);
      attach(leader);
    }
    onLoop(
        () -> {
          for (int i = 0; i < count; i++) {
            Candidate candidate = candidates.get(i);
            candidate.turnTo(ProcessCluster.NODES.get(i % ProcessCluster.NODES.size()));
            if (i >= earlier) {
              candidate.want(List.of("jobs/" + (started - count + i)), 1);
            }
          }
        });
    await("all names have a leader", () -> countNames() >= count);
  }

  /** Has each session lead so many names. */
  void lead(int each, int together) throws Exception {
    loop.runOnContext(
        now -> {
          for (int i = 0; i < sessions; i++) {
            Candidate candidate = candidates.get(i);
            String prefix = "jobs/" + i + "/";
            candidate.want(
                IntStream.range(candidate.leads, each).mapToObj(name -> prefix + name).toList(),
                together);
          }
        });
    await("all names have a leader", () -> countNames() >= each * sessions);
  }

  private int countNames() {
    return candidates.stream().mapToInt(candidate -> candidate.leads).sum();
  }

  int leads() throws Exception {
    CompletableFuture<Integer> count = new CompletableFuture<>();
    loop.runOnContext(now -> count.complete(countNames()));
    return count.get();
  }

  void turnTo(int leader) {
    loop.runOnContext(now -> candidates.forEach(candidate -> candidate.turnTo(leader)));
  }

  /** Whether each session renews itself again as soon as it has an answer. */
  void hurry(boolean isHurried) {
    this.isHurried = isHurried;
  }

  boolean isRenewedAfter(long term) {
    return candidates.size() == sessions
        && candidates.stream().allMatch(candidate -> candidate.term > term);
  }

  long lastTerm() {
    return candidates.stream().mapToLong(candidate -> candidate.term).max().orElse(0);
  }

  void await(String what, BooleanSupplier condition) throws Exception {
    CompletableFuture<Void> isSo = new CompletableFuture<>();
    onLoop(
        () ->
            vertx.setPeriodic(
                10,
                timer -> {
                  if (condition.getAsBoolean()) {
                    vertx.cancelTimer(timer);
                    isSo.complete(null);
                  }
                }));
    try {
      isSo.get(LoggedProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException tooLate) {
      throw processes.timedOut(what);
    }
  }

  private void onLoop(Runnable task) {
    loop.runOnContext(now -> task.run());
  }

  /** Leads names by one lease. Lives on the event loop. */
  abstract static class Candidate {

    /** The node that it asks. */
    int node;

    /** The latest term whose leader has renewed all that this one leads. */
    volatile long term;

    int leads;
    private final List<String> wanted = new ArrayList<>();
    private int together;

    abstract void attach();

    abstract void ask(List<String> names);

    /** Asks this node from now on. */
    abstract void turnTo(int node);

    abstract void close();

    void want(List<String> names, int together) {
      wanted.addAll(names);
      this.together = together;
      askForMore();
    }

    /** Calls this when it leads all that it has asked for. */
    void askForMore() {
      List<String> next = wanted.subList(0, Math.min(together, wanted.size()));
      if (!next.isEmpty()) {
        List<String> names = List.copyOf(next);
        next.clear();
        ask(names);
      }
    }
  }
}

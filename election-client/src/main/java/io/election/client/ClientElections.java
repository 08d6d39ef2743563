package io.election.client;

import io.election.api.LossReason;
import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.engine.loop.ApplicationThreads;
import io.election.engine.loop.Container;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The elections in which a client takes part, each once, from the first to the last. */
final class ClientElections {

  /** A listener that takes longer is told in the log. */
  private static final Duration PATIENCE_WITH_LISTENERS = Duration.ofSeconds(5);

  private final Client client;
  private final LeaseKeeper keeper;
  private final ApplicationThreads threads;

  // Guarded by elections.
  private final Map<String, LeasedElection> elections = new HashMap<>();
  private boolean closed;

  ClientElections(Client client, LeaseKeeper keeper, Container container) {
    this.client = client;
    this.keeper = keeper;
    this.threads =
        new ApplicationThreads(
            "client", "client " + client.name(), keeper.clock, PATIENCE_WITH_LISTENERS, container);
    keeper.start();
  }

  /** Threads that keep no process alive, for what blocks until somebody answers. */
  static ExecutorService requestThreads() {
    return Executors.newCachedThreadPool(
        task -> {
          Thread thread = new Thread(task, "election-client-request");
          thread.setDaemon(true);
          return thread;
        });
  }

  /** What a client is called that has no name of its own. */
  static String nameOfProcess() {
    String process = String.valueOf(ProcessHandle.current().pid());
    try {
      return InetAddress.getLocalHost().getHostName() + ":" + process;
    } catch (UnknownHostException nameless) {
      return process;
    }
  }

  /** See {@link io.election.api.Elections#election}. */
  LeasedElection election(String name) {
    ElectionName.check(name);
    synchronized (elections) {
      if (closed) {
        throw new IllegalStateException("this client is closed");
      }
      return elections.computeIfAbsent(name, this::enter);
    }
  }

  private LeasedElection enter(String name) {
    LeasedElection election = new LeasedElection(name, client, keeper, threads);
    keeper.execute(() -> keeper.enter(election));
    return election;
  }

  /** See {@link io.election.api.Elections#leave}. */
  void leave(String name) {
    synchronized (elections) {
      LeasedElection election = elections.remove(name);
      if (election != null) {
        keeper.execute(() -> election.leave(LossReason.RESIGNED));
      }
    }
  }

  /**
   * Leaves all of them, once.
   *
   * @return whether all work has stopped, so that others may lead at once; false where a task goes
   *     on for more than a second after its interrupt, and if this was called before
   */
  boolean end() {
    List<LeasedElection> entered;
    synchronized (elections) {
      if (closed) {
        return false;
      }
      closed = true;
      entered = List.copyOf(elections.values());
    }
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    keeper.execute(() -> stop(entered).thenRun(() -> stopped.complete(null)));
    boolean hasStopped = endsSoon(stopped);
    threads.close();
    return hasStopped;
  }

  private static CompletableFuture<Void> stop(List<LeasedElection> elections) {
    return CompletableFuture.allOf(
        elections.stream()
            .map(election -> election.leave(LossReason.STOPPED))
            .toArray(CompletableFuture[]::new));
  }

  /** Waits for it, for a second at most. */
  static boolean endsSoon(CompletableFuture<?> future) {
    try {
      future.get(1, TimeUnit.SECONDS);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException tooLate) {
      return false;
    }
  }
}

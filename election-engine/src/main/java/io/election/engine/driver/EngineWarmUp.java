package io.election.engine.driver;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.transport.PeerTransport;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Practises hand-overs in the background until the JVM has compiled their code. A node takes part
 * in few elections, so it would otherwise run each of them in the interpreter. The practice changes
 * no record or metric of the node and nothing at its peers, and logs only its own failure.
 *
 * <p>The practice takes seconds of processor time, so it gives way to the real election: it waits
 * for a stable leader, and slows down on a busy machine.
 */
public final class EngineWarmUp implements AutoCloseable {

  /** HotSpot compiles a method after 200 calls, but looks at the count only at each 128th. */
  static final int HAND_OVERS = 300;

  /** The first hand-over loads the classes. The others wait until a leader has lasted this long. */
  static final int STABLE_SECONDS = 4;

  /** Limits all waits together, so that the threads also end on a node that never has a leader. */
  static final int MOST_SECONDS_TO_WAIT = 300;

  /** A pause is at least this many times as long as the hand-over before it. */
  private static final int PAUSE_FACTOR = 3;

  static final Duration BETWEEN_HAND_OVERS = Duration.ofMillis(25);

  private final int nodeId;
  private final PeerTransport transport;
  private final Sleeper sleeper;
  private final Supplier<Optional<Long>> leaderTerm;
  private final LongSupplier nanoTime;
  private final Thread thread;
  private Optional<Long> seenTerm = Optional.empty();
  private int stableSeconds;
  private int waitedSeconds;

  interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  /**
   * Prepares a warm-up.
   *
   * @param transport only {@link PeerTransport#rehearse} is called
   * @param election the node's real election
   */
  public EngineWarmUp(int nodeId, PeerTransport transport, Election election) {
    this(
        nodeId,
        transport,
        () -> election.leader().map(Leader::term),
        System::nanoTime,
        duration -> TimeUnit.NANOSECONDS.sleep(duration.toNanos()));
  }

  EngineWarmUp(
      int nodeId,
      PeerTransport transport,
      Supplier<Optional<Long>> leaderTerm,
      LongSupplier nanoTime,
      Sleeper sleeper) {
    this.leaderTerm = leaderTerm;
    this.nanoTime = nanoTime;
    this.nodeId = nodeId;
    this.transport = transport;
    this.sleeper = sleeper;
    this.thread = DaemonThreads.named("election-warm-up-" + nodeId, this::run);
  }

  /** Starts a thread that ends by itself. To be called once at most. */
  public void start() {
    thread.start();
  }

  void run() {
    try (PracticeCluster cluster = new PracticeCluster(transport)) {
      cluster.start();
      cluster.handOver();
      for (int done = 1; done < HAND_OVERS; done++) {
        awaitStableLeader();
        long begunNanos = nanoTime.getAsLong();
        cluster.handOver();
        long pauseNanos = PAUSE_FACTOR * (nanoTime.getAsLong() - begunNanos);
        sleeper.sleep(Duration.ofNanos(Math.max(pauseNanos, BETWEEN_HAND_OVERS.toNanos())));
      }
    } catch (InterruptedException closed) {
      // The thread ends.
    } catch (RuntimeException fault) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "node " + nodeId + ": the warm-up failed, so the first elections may be slower",
              fault);
    }
  }

  private void awaitStableLeader() throws InterruptedException {
    while (waitedSeconds < MOST_SECONDS_TO_WAIT) {
      Optional<Long> term = leaderTerm.get();
      if (term.isEmpty() || !term.equals(seenTerm)) {
        seenTerm = term;
        stableSeconds = 0;
      }
      if (stableSeconds == STABLE_SECONDS) {
        return;
      }
      sleeper.sleep(Duration.ofSeconds(1));
      stableSeconds++;
      waitedSeconds++;
    }
  }

  /** Stops the practice, and waits at most a second for its thread. Closing twice does no harm. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(TimeUnit.SECONDS.toMillis(1));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

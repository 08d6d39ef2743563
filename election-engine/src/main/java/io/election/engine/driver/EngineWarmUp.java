package io.election.engine.driver;

import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.transport.PeerTransport;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Practises hand-overs in the background until the JVM has compiled their code. A node takes part
 * in few elections, so it would otherwise run each of them in the interpreter. The practice changes
 * no record or metric of the node and nothing at its peers, and logs only its own failure.
 */
public final class EngineWarmUp implements AutoCloseable {

  /** HotSpot compiles a method after 200 calls, but looks at the count only at each 128th. */
  static final int HAND_OVERS = 300;

  /** The first hand-over loads the classes. The rest waits, since a start needs the processors. */
  static final Duration AFTER_THE_FIRST = Duration.ofSeconds(5);

  static final Duration BETWEEN_HAND_OVERS = Duration.ofMillis(25);

  private final int nodeId;
  private final PeerTransport transport;
  private final Sleeper sleeper;
  private final Thread thread;

  interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  /**
   * Prepares a warm-up.
   *
   * @param transport only {@link PeerTransport#rehearse} is called
   */
  public EngineWarmUp(int nodeId, PeerTransport transport) {
    this(nodeId, transport, duration -> TimeUnit.NANOSECONDS.sleep(duration.toNanos()));
  }

  EngineWarmUp(int nodeId, PeerTransport transport, Sleeper sleeper) {
    this.nodeId = nodeId;
    this.transport = transport;
    this.sleeper = sleeper;
    this.thread = DaemonThreads.named("election-warm-up-" + nodeId, this::run);
  }

  /** Starts a thread that ends by itself after about 15 seconds. To be called once at most. */
  public void start() {
    thread.start();
  }

  void run() {
    try (PracticeCluster cluster = new PracticeCluster(transport)) {
      cluster.start();
      cluster.handOver();
      for (int done = 1; done < HAND_OVERS; done++) {
        sleeper.sleep(done == 1 ? AFTER_THE_FIRST : BETWEEN_HAND_OVERS);
        cluster.handOver();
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

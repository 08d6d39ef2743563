package io.election.http.connections;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Starts the TLS handshakes of one event loop, one in each turn of the loop. Otherwise a crowd of
 * clients keeps the loop busy with handshakes that they have already given up, and heartbeats wait
 * behind those. Only that event loop may use it.
 */
final class HandshakeQueue {

  /** If the oldest has waited so long, its client may give up soon, so the newest goes first. */
  static final Duration LONG_WAIT = Duration.ofMillis(500);

  /** The oldest still gets one of so many turns, so that a patient client is always served. */
  static final int TURNS_FOR_THE_OLDEST = 4;

  private final Executor nextTurn;
  private final LongSupplier clock;
  private final Deque<Place> waiting = new ArrayDeque<>();
  private boolean hasTurn;
  private long crowdedTurns;

  /**
   * Creates an empty queue.
   *
   * @param nextTurn runs a task later; if a task passes it, the loop first reads its connections
   * @param clock monotonic, in nanoseconds
   */
  HandshakeQueue(Executor nextTurn, LongSupplier clock) {
    this.nextTurn = nextTurn;
    this.clock = clock;
  }

  /** It schedules its tasks, because Netty runs those from {@code execute} in the same turn. */
  @SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the pipeline.
  static HandshakeQueue of(EventLoop loop) {
    return new HandshakeQueue(
        task -> loop.schedule(task, 0, TimeUnit.NANOSECONDS), System::nanoTime);
  }

  /** Lets a handshake wait for its turn. */
  Place add(Runnable handshake) {
    Place place = new Place(handshake);
    // The client may have closed already. The loop sees that only when it reads again.
    nextTurn.execute(place::join);
    return place;
  }

  private void askForTurn() {
    if (!hasTurn && !waiting.isEmpty()) {
      hasTurn = true;
      nextTurn.execute(this::startOne);
    }
  }

  private void startOne() {
    hasTurn = false;
    if (!waiting.isEmpty()) {
      boolean isCrowded = clock.getAsLong() - waiting.getFirst().sinceNanos >= LONG_WAIT.toNanos();
      boolean isForNewest = isCrowded && ++crowdedTurns % TURNS_FOR_THE_OLDEST != 0;
      Place next = isForNewest ? waiting.removeLast() : waiting.removeFirst();
      askForTurn();
      next.handshake.run();
    }
  }

  /** The place of one handshake in the queue. */
  final class Place {

    private final Runnable handshake;
    private final long sinceNanos = clock.getAsLong();
    private boolean hasLeft;

    private Place(Runnable handshake) {
      this.handshake = handshake;
    }

    private void join() {
      if (!hasLeft) {
        waiting.addLast(this);
        askForTurn();
      }
    }

    /** The queue will not start this handshake. */
    void leave() {
      hasLeft = true;
      waiting.remove(this);
    }
  }
}

package io.election.http.connections;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Lets only a few TLS handshakes run at once, and chooses the next one (rule N31). Otherwise a
 * crowd of clients keeps a node busy with handshakes that they have already given up. Thread-safe.
 */
final class HandshakeQueue {

  /** If the oldest has waited so long, its client may give up soon, so the newest goes first. */
  static final Duration LONG_WAIT = Duration.ofMillis(500);

  /** The oldest still gets one of so many turns, so that a patient client is always served. */
  static final int TURNS_FOR_THE_OLDEST = 8;

  private final LongSupplier clock;

  // Guarded by this.
  private final Deque<Place> waiting = new ArrayDeque<>();
  private int freeTurns;
  private long crowdedTurns;

  /**
   * Creates an empty queue.
   *
   * @param clock monotonic, in nanoseconds
   */
  HandshakeQueue(int mostAtOnce, LongSupplier clock) {
    this.freeTurns = mostAtOnce;
    this.clock = clock;
  }

  /**
   * Lets a handshake wait for its turn, which lasts until it leaves its place.
   *
   * @param start runs on any thread, and must only hand the work to another one
   */
  synchronized Place add(Runnable start) {
    Place place = new Place(start);
    waiting.addLast(place);
    startNext();
    return place;
  }

  private void startNext() {
    if (freeTurns > 0 && !waiting.isEmpty()) {
      boolean isCrowded = clock.getAsLong() - waiting.getFirst().sinceNanos >= LONG_WAIT.toNanos();
      boolean isForNewest = isCrowded && ++crowdedTurns % TURNS_FOR_THE_OLDEST != 0;
      Place next = isForNewest ? waiting.removeLast() : waiting.removeFirst();
      freeTurns--;
      next.hasTurn = true;
      next.start.run();
    }
  }

  /** The place of one handshake in the queue. */
  final class Place {

    private final Runnable start;
    private final long sinceNanos = clock.getAsLong();
    private boolean hasTurn;

    private Place(Runnable start) {
      this.start = start;
    }

    /** Ends the wait or the turn of this handshake. It may be repeated. */
    void leave() {
      synchronized (HandshakeQueue.this) {
        if (hasTurn) {
          hasTurn = false;
          freeTurns++;
          startNext();
        } else {
          waiting.remove(this);
        }
      }
    }
  }
}

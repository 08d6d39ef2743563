package io.election.http.connections;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Lets only a few TLS handshakes run at once, and chooses the next one (rule N31). Otherwise a
 * crowd of clients keeps a node busy with handshakes that they have already given up.
 *
 * <p>Each kind of client has a line of its own, and the lines take turns. So a client does not wait
 * behind a crowd of another kind. Thread-safe.
 */
final class HandshakeQueue {

  /** If the oldest has waited so long, its client may give up soon, so the newest goes first. */
  static final Duration LONG_WAIT = Duration.ofMillis(500);

  /** The oldest still gets one of so many turns, so that the front of a line keeps moving. */
  static final int TURNS_FOR_THE_OLDEST = 8;

  private final LongSupplier clock;

  // Guarded by this. The line with the next turn comes first, and none is empty.
  private final Map<Integer, Line> lines = new LinkedHashMap<>();
  private int freeTurns;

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
   * @param kind the same for clients that are alike
   * @param start runs on any thread, and must only hand the work to another one
   */
  synchronized Place add(int kind, Runnable start) {
    Place place = new Place(kind, start);
    lines.computeIfAbsent(kind, any -> new Line()).waiting.addLast(place);
    startNext();
    return place;
  }

  private void startNext() {
    if (freeTurns > 0 && !lines.isEmpty()) {
      Line line = lines.values().iterator().next();
      Place next = line.takeNext();
      lines.remove(next.kind);
      if (!line.waiting.isEmpty()) {
        lines.put(next.kind, line);
      }
      freeTurns--;
      next.hasTurn = true;
      next.start.run();
    }
  }

  private final class Line {

    private final Deque<Place> waiting = new ArrayDeque<>();
    private long crowdedTurns;

    private Place takeNext() {
      boolean isCrowded = clock.getAsLong() - waiting.getFirst().sinceNanos >= LONG_WAIT.toNanos();
      boolean isForNewest = isCrowded && ++crowdedTurns % TURNS_FOR_THE_OLDEST != 0;
      return isForNewest ? waiting.removeLast() : waiting.removeFirst();
    }
  }

  /** The place of one handshake in the queue. */
  final class Place {

    private final int kind;
    private final Runnable start;
    private final long sinceNanos = clock.getAsLong();
    private boolean hasTurn;

    private Place(int kind, Runnable start) {
      this.kind = kind;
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
          Line line = lines.get(kind);
          if (line != null && line.waiting.remove(this) && line.waiting.isEmpty()) {
            lines.remove(kind);
          }
        }
      }
    }
  }
}

package io.election.http.connections;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets only a few TLS handshakes run at once, and chooses the next one (rule N31). Otherwise a
 * crowd of clients keeps a node busy with handshakes that they have already given up.
 *
 * <p>Each kind of client has a line of its own, and the lines take turns. So a client does not wait
 * behind a crowd of another kind. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the pipeline.
final class HandshakeQueue {

  /** A line is crowded when its oldest has waited so long. The newest then goes first. */
  static final Duration LONG_WAIT = Duration.ofMillis(500);

  /** The oldest still gets one of so many turns, so that the front of a line keeps moving. */
  static final int TURNS_FOR_THE_OLDEST = 8;

  /**
   * On a node that does not lead, an overloaded line pauses so many times as long as a handshake
   * took. That node can only refer the crowd to the leader, and must answer heartbeats in time.
   */
  static final int PAUSE_IN_HANDSHAKES = 8;

  /** The first handshakes of a JVM take far longer than the later ones. */
  static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private final LongSupplier clock;
  private final BooleanSupplier isLeader;

  // Guarded by this. The line with the next turn comes first, and none is empty.
  private final Map<Integer, Line> lines = new LinkedHashMap<>();
  private int freeTurns;

  /**
   * Creates an empty queue.
   *
   * @param clock monotonic, in nanoseconds
   * @param isLeader tells without blocking whether this node leads
   */
  HandshakeQueue(int mostAtOnce, LongSupplier clock, BooleanSupplier isLeader) {
    this.freeTurns = mostAtOnce;
    this.clock = clock;
    this.isLeader = isLeader;
  }

  /**
   * Lets a handshake wait for its turn, which lasts until it leaves its place.
   *
   * @param kind the same for clients that are alike
   * @param loop the connection's event loop, which runs {@code start}
   */
  synchronized Place add(int kind, ScheduledExecutorService loop, Runnable start) {
    Place place = new Place(lines.computeIfAbsent(kind, Line::new), loop, start);
    place.line.waiting.addLast(place);
    startNext();
    return place;
  }

  private void startNext() {
    while (freeTurns > 0) {
      Line line = nextLine();
      if (line == null) {
        return;
      }
      freeTurns--;
      line.startNext();
      lines.remove(line.kind);
      if (!line.waiting.isEmpty()) {
        lines.put(line.kind, line);
      }
    }
  }

  private @Nullable Line nextLine() {
    return lines.values().stream()
        .filter(line -> line.pauses == 0 || isLeader.getAsBoolean())
        .findFirst()
        .orElse(null);
  }

  private synchronized void endPause(Line line) {
    line.pauses--;
    startNext();
  }

  private final class Line {

    private final int kind;
    private final Deque<Place> waiting = new ArrayDeque<>();
    private long crowdedTurns;
    private int pauses;

    /** Whether a client has given up its wait since the last pause began. */
    private boolean hasLostClient;

    private Line(int kind) {
      this.kind = kind;
    }

    private boolean isCrowded() {
      return !waiting.isEmpty()
          && clock.getAsLong() - waiting.getFirst().sinceNanos >= LONG_WAIT.toNanos();
    }

    /** A burst of clients that all wait for their turns is no overload. */
    private boolean isOverloaded() {
      return hasLostClient && isCrowded();
    }

    private void startNext() {
      boolean isForNewest = isCrowded() && ++crowdedTurns % TURNS_FOR_THE_OLDEST != 0;
      Place next = isForNewest ? waiting.removeLast() : waiting.removeFirst();
      next.hasTurn = true;
      next.sinceNanos = clock.getAsLong();
      // The loop reads its connections before a scheduled task, but not before an executed one.
      next.loop.schedule(next.start, 0, NANOSECONDS);
    }
  }

  /** The place of one handshake in the queue. */
  final class Place {

    private final Line line;
    private final ScheduledExecutorService loop;
    private final Runnable start;
    private boolean hasTurn;

    /** When its wait began, or its turn once it has one. */
    private long sinceNanos = clock.getAsLong();

    private Place(Line line, ScheduledExecutorService loop, Runnable start) {
      this.line = line;
      this.loop = loop;
      this.start = start;
    }

    /** Ends the wait or the turn of this handshake. It may be repeated. */
    void leave() {
      synchronized (HandshakeQueue.this) {
        if (hasTurn) {
          endTurn();
        } else if (line.waiting.remove(this)) {
          giveUp();
        }
      }
    }

    private void giveUp() {
      line.hasLostClient = true;
      if (line.waiting.isEmpty()) {
        lines.remove(line.kind);
      }
    }

    private void endTurn() {
      hasTurn = false;
      freeTurns++;
      if (line.isOverloaded() && !isLeader.getAsBoolean()) {
        long nanos = PAUSE_IN_HANDSHAKES * (clock.getAsLong() - sinceNanos);
        line.hasLostClient = false;
        line.pauses++;
        loop.schedule(() -> endPause(line), Math.min(nanos, LONGEST_PAUSE.toNanos()), NANOSECONDS);
      }
      startNext();
    }
  }
}

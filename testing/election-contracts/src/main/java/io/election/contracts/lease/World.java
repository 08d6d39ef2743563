package io.election.contracts.lease;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongUnaryOperator;

/**
 * True time, which no client knows, and what happens in it. There is one thread: who waits lets the
 * others go on meanwhile, so everything is repeated by its seed.
 */
final class World {

  /** Time that passes at once. */
  static final LongUnaryOperator VIRTUAL = LongUnaryOperator.identity();

  private final LongUnaryOperator passing;
  private final Runnable onlooker;
  private final PriorityQueue<Event> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));
  private long nowNanos;
  private long events;

  private record Event(long atNanos, long order, Runnable action) {}

  /**
   * @param passing waits until this time of the world, in nanoseconds, and says what time it is
   *     then; for a server whose own clock decides, that is a real wait
   * @param onlooker looks after each event
   */
  World(LongUnaryOperator passing, Runnable onlooker) {
    this.passing = passing;
    this.onlooker = onlooker;
  }

  long nowNanos() {
    return nowNanos;
  }

  /** Has something happen later. */
  void after(long nanos, Runnable action) {
    agenda.add(new Event(nowNanos + nanos, events++, action));
  }

  /** Waits, at least for so long. */
  void pass(long nanos) {
    long untilNanos = nowNanos + nanos;
    while (!agenda.isEmpty() && agenda.peek().atNanos() <= untilNanos) {
      Event next = agenda.remove();
      moveTo(next.atNanos());
      next.action().run();
      onlooker.run();
    }
    moveTo(untilNanos);
  }

  private void moveTo(long nanos) {
    nowNanos = Math.max(nowNanos, passing.applyAsLong(Math.max(nowNanos, nanos)));
  }
}

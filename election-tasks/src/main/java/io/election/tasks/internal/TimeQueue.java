package io.election.tasks.internal;

import io.election.api.thread.internal.BargingMonitor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds each item until its time, on any one clock. Items of the same time keep their order. Safe
 * for use by any thread.
 */
public final class TimeQueue<T> {

  private record Planned<T>(T item, long time, long number) {}

  private final BargingMonitor monitor = new BargingMonitor();

  private final Map<T, Planned<T>> byItem = new HashMap<>();
  private final TreeSet<Planned<T>> byTime =
      new TreeSet<>(
          Comparator.<Planned<T>>comparingLong(Planned::time).thenComparingLong(Planned::number));
  private long count;

  /** Plans an item unless it has an earlier time, and returns whether it has become the first. */
  public boolean plan(T item, long time) {
    try (var _ = monitor.enter()) {
      Planned<T> before = byItem.get(item);
      if (before != null && before.time() <= time) {
        return false;
      }
      // In this order, a full heap loses no earlier plan.
      Planned<T> next = new Planned<>(item, time, count++);
      byTime.add(next);
      byItem.put(item, next);
      if (before != null) {
        byTime.remove(before);
      }
      return byTime.first().equals(next);
    }
  }

  /** Removes an item, if it is planned. */
  public void cancel(T item) {
    try (var _ = monitor.enter()) {
      Planned<T> found = byItem.remove(item);
      if (found != null) {
        byTime.remove(found);
      }
    }
  }

  /** Returns the time of the first item; {@link Long#MAX_VALUE} if there is none. */
  public long nextTime() {
    try (var _ = monitor.enter()) {
      return byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().time();
    }
  }

  /** Removes and returns the first item if its time has come. */
  public @Nullable T takeDue(long now) {
    try (var _ = monitor.enter()) {
      if (nextTime() > now) {
        return null;
      }
      Planned<T> first = byTime.first();
      byTime.remove(first);
      byItem.remove(first.item());
      return first.item();
    }
  }
}

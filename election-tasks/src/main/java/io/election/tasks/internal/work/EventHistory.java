package io.election.tasks.internal.work;

import io.election.api.ElectionEvent;
import io.election.api.thread.internal.BargingMonitor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The last events of this node. Safe for use by any thread. */
final class EventHistory {

  private static final int LENGTH = 100;

  private final BargingMonitor monitor = new BargingMonitor();
  private final Deque<ElectionEvent> events = new ArrayDeque<>();

  void add(ElectionEvent event) {
    try (var _ = monitor.enter()) {
      if (events.size() == LENGTH) {
        events.removeFirst();
      }
      events.addLast(event);
    }
  }

  /** Oldest first. */
  List<ElectionEvent> latest() {
    try (var _ = monitor.enter()) {
      return List.copyOf(events);
    }
  }
}

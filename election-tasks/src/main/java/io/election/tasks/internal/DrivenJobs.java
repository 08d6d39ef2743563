package io.election.tasks.internal;

import io.election.api.thread.internal.BargingMonitor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The jobs of one driver, and their turns in the full read. Safe for use by any thread. */
final class DrivenJobs {

  /** J14: the read of any one of these jobs looks for a leader without records. */
  private record Group(String election, JobTimer.@Nullable Marks marks) {}

  private record Place(String id, Group group) {}

  private final BargingMonitor monitor = new BargingMonitor();

  private final Map<ScheduledJob, Place> places = new LinkedHashMap<>();
  private final Map<String, List<ScheduledJob>> byId = new HashMap<>();
  private final Map<Group, Set<ScheduledJob>> groups = new LinkedHashMap<>();

  void add(ScheduledJob job) {
    try (var _ = monitor.enter()) {
      remove(job);
      Group group = new Group(job.spec().election(), job.timer.marks());
      places.put(job, new Place(job.id(), group));
      groups.computeIfAbsent(group, key -> new LinkedHashSet<>()).add(job);
      byId.computeIfAbsent(job.id(), id -> new ArrayList<>(1)).add(job);
    }
  }

  void remove(ScheduledJob job) {
    try (var _ = monitor.enter()) {
      Place place = places.remove(job);
      if (place != null) {
        groups.computeIfPresent(
            place.group(), (key, same) -> same.remove(job) && same.isEmpty() ? null : same);
        byId.computeIfPresent(
            place.id(), (id, same) -> same.remove(job) && same.isEmpty() ? null : same);
      }
    }
  }

  boolean isEmpty() {
    try (var _ = monitor.enter()) {
      return places.isEmpty();
    }
  }

  List<ScheduledJob> all() {
    try (var _ = monitor.enter()) {
      return List.copyOf(places.keySet());
    }
  }

  List<ScheduledJob> withId(String id) {
    try (var _ = monitor.enter()) {
      return List.copyOf(byId.getOrDefault(id, List.of()));
    }
  }

  /** Returns about so many jobs whose turn it is. Each group gets its share, rounded up. */
  List<ScheduledJob> takeTurns(int most) {
    try (var _ = monitor.enter()) {
      List<ScheduledJob> taken = new ArrayList<>();
      for (Set<ScheduledJob> group : groups.values()) {
        long share = ((long) most * group.size() + places.size() - 1) / places.size();
        for (ScheduledJob job : group.stream().limit(share).toList()) {
          group.remove(job);
          group.add(job);
          taken.add(job);
        }
      }
      return taken;
    }
  }
}

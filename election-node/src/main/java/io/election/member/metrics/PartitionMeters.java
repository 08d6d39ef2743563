package io.election.member.metrics;

import io.election.api.Partitions;
import io.election.api.internal.ClosingGroup;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The meters of one group of partitions in one worker. */
final class PartitionMeters {

  private static final String OWNED = "election.partitions.owned";
  private static final String UNOWNED = "election.partitions.unowned";
  private static final String FAILING = "election.partitions.failing";
  private static final String MOVED = "election.partitions.moved";
  private static final String GROUP = "group";

  private PartitionMeters() {}

  static synchronized void register(MeterRegistry registry, Partitions group) {
    // The registry would go on reading an earlier group of the same name.
    shown(registry, group).forEach(registry::remove);
    Gauge.builder(OWNED, () -> group.status().owned())
        .description("Partitions that this worker owns")
        .tag(GROUP, group.name())
        .register(registry);
    Gauge.builder(UNOWNED, () -> group.status().unowned())
        .description("Partitions for which this worker knows no owner")
        .tag(GROUP, group.name())
        .register(registry);
    Gauge.builder(FAILING, () -> group.failing().size())
        .description("Partitions whose task keeps failing on this worker")
        .tag(GROUP, group.name())
        .register(registry);
    // The registry holds the first argument weakly, and the function strongly.
    FunctionCounter.builder(MOVED, group, _ -> group.status().moved())
        .description("Partitions that have come to this worker")
        .tag(GROUP, group.name())
        .register(registry);
    if (group instanceof ClosingGroup closing) {
      List<Meter> own = shown(registry, group);
      closing.closed().thenRun(() -> remove(registry, group, own));
    }
  }

  /** Meters of one name are equal, so only identity tells them from those of a later group. */
  private static synchronized void remove(
      MeterRegistry registry, Partitions group, List<Meter> own) {
    Set<Meter> ofGroup = Collections.newSetFromMap(new IdentityHashMap<>());
    ofGroup.addAll(own);
    shown(registry, group).stream().filter(ofGroup::contains).forEach(registry::remove);
  }

  private static List<Meter> shown(MeterRegistry registry, Partitions group) {
    return Stream.of(OWNED, UNOWNED, FAILING, MOVED)
        .flatMap(name -> registry.find(name).tag(GROUP, group.name()).meters().stream())
        .toList();
  }
}

package io.election.member.metrics;

import io.election.api.Partitions;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/** The meters of one group of partitions in one worker. */
final class PartitionMeters {

  private static final String OWNED = "election.partitions.owned";
  private static final String UNOWNED = "election.partitions.unowned";
  private static final String FAILING = "election.partitions.failing";
  private static final String MOVED = "election.partitions.moved";
  private static final String GROUP = "group";

  private PartitionMeters() {}

  static void register(MeterRegistry registry, Partitions group) {
    // The registry would go on reading a closed group of the same name.
    for (String name : List.of(OWNED, UNOWNED, FAILING, MOVED)) {
      registry.find(name).tag(GROUP, group.name()).meters().forEach(registry::remove);
    }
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
    FunctionCounter.builder(MOVED, group, unused -> group.status().moved())
        .description("Partitions that have come to this worker")
        .tag(GROUP, group.name())
        .register(registry);
  }
}

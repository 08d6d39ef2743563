package io.election.member.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.PartitionStatus;
import io.election.api.PartitionTask;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.ClosingGroup;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PartitionMetersTest {

  private record Group(String name, PartitionStatus status, CompletableFuture<Void> closed)
      implements Partitions, ClosingGroup {

    Group(String name, int owned, int unowned, long moved) {
      this(
          name,
          new PartitionStatus(1, owned, unowned, moved, Optional.empty()),
          new CompletableFuture<>());
    }

    @Override
    public int count() {
      throw new AssertionError();
    }

    @Override
    public Registration run(PartitionTask task) {
      throw new AssertionError();
    }

    @Override
    public SortedSet<Integer> mine() {
      throw new AssertionError();
    }

    @Override
    public Optional<Leader> owner(int partition) {
      throw new AssertionError();
    }

    @Override
    public SortedSet<Integer> failing() {
      return new TreeSet<>(Set.of(7));
    }

    @Override
    public void close() {
      closed.complete(null);
    }
  }

  @Test
  void closedGroupRemovesOnlyItsOwnMeters() {
    MeterRegistry registry = new SimpleMeterRegistry();
    Group earlier = new Group("orders", 0, 0, 0);
    Group later = new Group("orders", 1, 0, 0);
    PartitionMeters.register(registry, earlier);
    PartitionMeters.register(registry, later);

    earlier.close();
    assertThat(registry.getMeters()).hasSize(4);
    later.close();
    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void metersShowTheLatestGroupOfEachName() {
    MeterRegistry registry = new SimpleMeterRegistry();
    PartitionMeters.register(registry, new Group("orders", 0, 0, 9));
    PartitionMeters.register(registry, new Group("prices", 1, 1, 1));

    PartitionMeters.register(registry, new Group("orders", 3, 2, 5));

    assertThat(registry.getMeters()).hasSize(8);
    assertThat(registry.get("election.partitions.failing").tag("group", "orders").gauge().value())
        .isEqualTo(1);
    assertThat(registry.get("election.partitions.owned").tag("group", "orders").gauge().value())
        .isEqualTo(3);
    assertThat(registry.get("election.partitions.unowned").tag("group", "orders").gauge().value())
        .isEqualTo(2);
    assertThat(
            registry
                .get("election.partitions.moved")
                .tag("group", "orders")
                .functionCounter()
                .count())
        .isEqualTo(5);
  }
}

package io.election.test;

import io.election.api.Elections;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.named.PartitionGroup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Named elections that a test decides, each on its own. Of each, this is node 1 of three, as in
 * every {@link FakeElection}.
 *
 * <p>In a {@code @QuarkusTest} it decides {@code @Named} elections and {@code @LeaderOnly("…")}:
 *
 * <pre>{@code
 * @Mock
 * @Singleton
 * public class TestElections extends FakeElections {}
 * }</pre>
 */
public class FakeElections implements Elections {

  private final Map<String, FakeElection> elections = new ConcurrentHashMap<>();
  private final Map<String, FakePartitions> groups = new ConcurrentHashMap<>();
  private final List<Consumer<? super Partitions>> observers = new CopyOnWriteArrayList<>();

  /** The election of this name, the same one until it is left. */
  @Override
  public FakeElection election(String name) {
    return elections.computeIfAbsent(name, first -> new FakeElection());
  }

  /** The group of this name, the same one until it is closed. This worker owns nothing at first. */
  @Override
  public FakePartitions partitions(String name, int count) {
    PartitionGroup asked = new PartitionGroup(name, count);
    FakePartitions fresh = new FakePartitions(asked, closed -> groups.remove(name, closed));
    FakePartitions present = groups.putIfAbsent(name, fresh);
    if (present != null) {
      new PartitionGroup(name, present.count()).requireCount(count);
      return present;
    }
    observers.forEach(observer -> observer.accept(fresh));
    return fresh;
  }

  @Override
  public Registration observePartitions(Consumer<? super Partitions> observer) {
    observers.add(observer);
    groups.values().forEach(observer);
    return () -> observers.remove(observer);
  }

  @Override
  public void leave(String name) {
    FakeElection left = elections.remove(name);
    if (left != null) {
      left.stop();
    }
  }
}

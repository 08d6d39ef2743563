package io.election.framework.internal.elections;

import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.PartitionStatus;
import io.election.api.PartitionTask;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.ClosingGroup;
import io.election.api.internal.PartitionGroup;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A group of partitions that beans hold. Each start joins it again, with the same tasks. */
final class RestartablePartitions implements Partitions, ClosingGroup {

  private static final PartitionStatus NOT_STARTED =
      new PartitionStatus(0, 0, 0, 0, Optional.empty());

  final PartitionGroup group;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final Consumer<RestartablePartitions> whenClosed;

  /** Each task with its registration in the latest start. Guarded by this. */
  private final Map<PartitionTask, Registration> tasks = new LinkedHashMap<>();

  /** The group of the latest start. The end of that start closes it. */
  private volatile @Nullable Partitions real;

  RestartablePartitions(PartitionGroup group, Consumer<RestartablePartitions> whenClosed) {
    this.group = group;
    this.whenClosed = whenClosed;
  }

  synchronized void attach(Elections started) {
    Partitions joined = started.partitions(group.name(), group.count());
    real = joined;
    tasks.replaceAll((task, earlier) -> joined.run(task));
  }

  @Override
  public String name() {
    return group.name();
  }

  @Override
  public int count() {
    return group.count();
  }

  @Override
  @SuppressWarnings("UnnecessaryMethodReference")
  public synchronized Registration run(PartitionTask task) {
    Objects.requireNonNull(task);
    // A new object, so that one task can be registered twice.
    PartitionTask key = (partition, ownership) -> task.run(partition, ownership);
    Partitions present = real;
    tasks.put(key, present == null ? () -> {} : present.run(key));
    return () -> withdraw(key);
  }

  private synchronized void withdraw(PartitionTask key) {
    Registration registration = tasks.remove(key);
    if (registration != null) {
      registration.close();
    }
  }

  @Override
  public SortedSet<Integer> mine() {
    Partitions present = real;
    return present == null ? Collections.emptySortedSet() : present.mine();
  }

  @Override
  public Optional<Leader> owner(int partition) {
    // Refuses a number that the group does not have, also before the start.
    group.partition(partition);
    Partitions present = real;
    return present == null ? Optional.empty() : present.owner(partition);
  }

  @Override
  public PartitionStatus status() {
    Partitions present = real;
    return present == null ? NOT_STARTED : present.status();
  }

  @Override
  public SortedSet<Integer> failing() {
    Partitions present = real;
    return present == null ? Collections.emptySortedSet() : present.failing();
  }

  @Override
  public CompletionStage<Void> closed() {
    return closed;
  }

  @Override
  public void close() {
    // First, so that no start joins it again.
    whenClosed.accept(this);
    closed.complete(null);
    Partitions present = real;
    if (present != null) {
      present.close();
    }
  }
}

package io.election.client.internal.elections;

import io.election.api.Leader;
import io.election.api.PartitionStatus;
import io.election.api.PartitionTask;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.ClosingGroup;
import io.election.api.internal.PartitionGroup;
import io.election.api.named.ElectionName;
import io.election.api.thread.internal.BargingMonitor;
import io.election.client.internal.http.NodeJson;
import io.election.client.partition.HolderList;
import io.election.client.partition.PartitionPlanner;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * One group of partitions in a client: carries out what its {@link PartitionPlanner} decides.
 * Methods without {@code public} are for {@link PartitionGroups}.
 */
final class LeasedPartitions implements Partitions, ClosingGroup {

  final PartitionGroup group;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final LeaseKeeper keeper;
  private final Consumer<CompletableFuture<?>> awaitDrain;
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  /** The lock of all that follows. It is taken before the session's, never after it. */
  private final BargingMonitor monitor = new BargingMonitor();

  private final PartitionPlanner planner;

  private final PartitionElections elections;

  /** After {@link #close}: the token of each partition that is still held for its task. */
  private final Map<String, Long> draining = new HashMap<>();

  private boolean isOpen = true;
  private Optional<String> reported = Optional.empty();

  /**
   * Takes part from the keeper's next turn on.
   *
   * @param awaitDrain blocks until a drain has ended, if the calling thread may wait
   */
  LeasedPartitions(
      PartitionGroup group,
      int ordinal,
      String worker,
      LeaseKeeper keeper,
      PartitionElections elections,
      Consumer<CompletableFuture<?>> awaitDrain) {
    this.group = group;
    this.keeper = keeper;
    this.elections = elections;
    this.awaitDrain = awaitDrain;
    this.planner =
        new PartitionPlanner(
            group,
            ordinal,
            worker,
            keeper.leaseNanos(),
            keeper.pollNanos(),
            elections,
            new SplittableRandom(),
            keeper.clock.getAsLong());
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
  public Registration run(PartitionTask task) {
    Registration registration;
    try (var _ = monitor.enter()) {
      registration =
          elections.run(
              new WatchedPartitionTask(Objects.requireNonNull(task), monitor, planner, keeper));
    }
    return () -> {
      try (var _ = monitor.enter()) {
        registration.close();
      }
    };
  }

  @Override
  public SortedSet<Integer> mine() {
    return Collections.unmodifiableSortedSet(elections.owned());
  }

  @Override
  public Optional<Leader> owner(int partition) {
    return elections
        .ownLeader(group.partition(partition))
        .or(
            () -> {
              try (var _ = monitor.enter()) {
                return isOpen ? planner.owner(partition) : Optional.empty();
              }
            });
  }

  @Override
  public PartitionStatus status() {
    SortedSet<Integer> mine = mine();
    try (var _ = monitor.enter()) {
      if (!isOpen) {
        return new PartitionStatus(0, mine.size(), 0, elections.arrivals(), Optional.empty());
      }
      long unowned =
          IntStream.range(0, count())
              .filter(partition -> !mine.contains(partition) && planner.owner(partition).isEmpty())
              .count();
      return new PartitionStatus(
          planner.workers(), mine.size(), (int) unowned, elections.arrivals(), planner.trouble());
    }
  }

  @Override
  public SortedSet<Integer> failing() {
    try (var _ = monitor.enter()) {
      return Collections.unmodifiableSortedSet(
          new TreeSet<>(isOpen ? planner.failing() : List.<Integer>of()));
    }
  }

  @Override
  public CompletionStage<Void> closed() {
    return closed;
  }

  @Override
  public void close() {
    try (var _ = monitor.enter()) {
      if (isOpen) {
        stopPlanning();
        planner.close();
      }
    }
    closed.complete(null);
    keeper.execute(() -> {});
    awaitDrain.accept(drained);
  }

  void stopPlanning() {
    try (var _ = monitor.enter()) {
      isOpen = false;
      for (int partition = 0; partition < count(); partition++) {
        String name = group.partition(partition);
        draining.putIfAbsent(name, keeper.heldToken(name));
      }
      draining.values().removeIf(token -> token == 0);
    }
  }

  boolean isOpen() {
    try (var _ = monitor.enter()) {
      return isOpen;
    }
  }

  boolean isDrained() {
    return drained.isDone();
  }

  void advance() {
    try (var _ = monitor.enter()) {
      if (isOpen) {
        planner.advance();
        return;
      }
      draining.entrySet().removeIf(held -> keeper.heldToken(held.getKey()) != held.getValue());
      if (draining.isEmpty()) {
        drained.complete(null);
      }
    }
  }

  void hint() {
    try (var _ = monitor.enter()) {
      planner.hint();
    }
  }

  long listAtNanos() {
    try (var _ = monitor.enter()) {
      return isOpen ? planner.listAtNanos() : Long.MAX_VALUE;
    }
  }

  void beginList() {
    try (var _ = monitor.enter()) {
      planner.beginList(keeper.clock.getAsLong());
    }
  }

  void listed(HolderList holders) {
    plan(() -> planner.listed(holders, keeper.clock.getAsLong()));
  }

  void listFailed(String cause) {
    plan(() -> planner.listFailed(cause, keeper.clock.getAsLong()));
  }

  private void plan(Runnable input) {
    Optional<String> trouble;
    try (var _ = monitor.enter()) {
      if (!isOpen) {
        return;
      }
      elections.reportStuckRuns();
      input.run();
      trouble = planner.trouble().map(NodeJson::printable);
      if (trouble.equals(reported)) {
        return;
      }
      reported = trouble;
    }
    String subject = "partitions of " + ElectionName.shown(name()) + ": ";
    trouble.ifPresentOrElse(
        cause -> keeper.warn(subject + cause),
        () -> keeper.say(Level.INFO, subject + "the group works normally again"));
  }
}

package io.election.api;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;

/**
 * This worker's part in a group of partitions that all its workers share evenly.
 *
 * <pre>{@code
 * Partitions orders = elections.partitions("orders", 64);
 * orders.run((partition, ownership) -> read(partition, ownership.token()));
 * }</pre>
 *
 * <p>Each partition is a named election, such as {@code orders/17}: it never has two owners, and
 * its fencing token rises with each owner. Safe for use by any thread. Only {@link #close} blocks.
 *
 * <p>The shares differ by at most one partition. When a worker joins, the others wait until no
 * worker has come or gone for about half a ttl, and then hand it its share. No other partition
 * moves. When a worker stops, its partitions move once their tasks have ended. When it dies, they
 * move once its lease has expired.
 */
public interface Partitions extends AutoCloseable {

  /** The most partitions of one group. Each worker reads the owners of all of them. */
  int MAX_COUNT = 1_024;

  /** The name of the group. */
  String name();

  /** The number of partitions. They are numbered from 0. */
  int count();

  /**
   * Runs a task for each partition that this worker owns, now or later, each on a thread of its
   * own. It is started and interrupted as by {@link Election#runAsLeader(LeaderTask)}, and run
   * again after a pause if it throws. If it keeps {@linkplain #failing failing}, another worker
   * gets the partition. A partition that moves is released when its task has ended, or at the drain
   * timeout.
   *
   * @return ends the task for all partitions; the worker still owns them
   */
  Registration run(PartitionTask task);

  /** The partitions that this worker owns, checked against the lease at this call. */
  SortedSet<Integer> mine();

  /**
   * The owner of a partition, for routing. Another worker is reported as it was last read from the
   * server, and may have lost the partition since.
   *
   * @return the owner with its fencing token as the term; empty if none is known
   * @throws IllegalArgumentException if the group has no such partition
   */
  Optional<Leader> owner(int partition);

  /** The figures of the group as this worker sees it, for metrics and health checks. */
  PartitionStatus status();

  /**
   * The partitions whose task has failed three times in a row on this worker. A partition stays in
   * the set until a run has lasted ten seconds longer than the last one that failed, and for a
   * while after this worker has left it to the others.
   *
   * <p>A task fails if it throws, if it is interrupted because its lease was not renewed in time,
   * or if it ignores an interrupt. If a worker has several partitions and all of them fail, it
   * leaves the group for 1 to 16 minutes. If the task fails on all workers, nothing moves, and they
   * keep retrying.
   */
  default SortedSet<Integer> failing() {
    return Collections.emptySortedSet();
  }

  /**
   * Leaves the group: interrupts each task, and releases each partition when its task has ended, at
   * the latest at the drain timeout. Returns when that is done. A task, a listener and an
   * interrupted thread return at once, and the drain goes on.
   */
  @Override
  void close();
}

package io.election.client.partition;

import io.election.api.named.Numbered;
import io.election.api.named.PartitionGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which partitions a worker stands for (rules Q3 to Q5). */
final class WorkerShare {

  /** For so many times the patience, an adopted partition is kept at first. */
  private static final long FIRST_KEEP = 12;

  private static final long LONGEST_KEEP = FIRST_KEEP << 6;

  private final PartitionGroup group;
  private final Candidacies candidacies;
  private final Rivalry rivalry;

  /** The partitions that are owned or asked for, the oldest first. */
  private final Set<Integer> wanted = new LinkedHashSet<>();

  /** Those of them that were taken beyond the quota, because they stayed free. */
  private final Set<Integer> adopted = new HashSet<>();

  /** The partitions that were lost together with the slot. */
  private final Set<Integer> former = new LinkedHashSet<>();

  private Map<Integer, Long> freeSinceNanos = Map.of();
  private Map<Integer, Long> membership = Map.of();
  private long stableSinceNanos;
  private long takeFromNanos = Long.MIN_VALUE;
  private long keepUntilNanos;
  private long keep = FIRST_KEEP;

  WorkerShare(PartitionGroup group, Candidacies candidacies, Rivalry rivalry) {
    this.group = group;
    this.candidacies = candidacies;
    this.rivalry = rivalry;
  }

  boolean ownsAny() {
    return wanted.stream().anyMatch(this::owns);
  }

  private boolean owns(int partition) {
    return candidacies.token(group.partition(partition)) != Numbered.NONE;
  }

  /** A list is missing, so nothing is known to have stayed the same. */
  void interrupt() {
    freeSinceNanos = Map.of();
    stableSinceNanos = Long.MAX_VALUE;
  }

  /** Q1: a worker that is not admitted keeps what it owns, and asks for nothing. */
  void suspend() {
    interrupt();
    for (int partition : List.copyOf(wanted)) {
      if (!owns(partition)) {
        leave(partition);
        former.add(partition);
      }
    }
  }

  void plan(GroupView view, int rank, PlanTimings timings, long now) {
    watchWorkers(view, now);
    for (int partition : List.copyOf(wanted)) {
      if (rivalry.isLost(group.partition(partition), view.owners.get(partition))) {
        leave(partition);
      }
    }
    int quota = view.quota(rank);
    if (!former.isEmpty()) {
      // After an outage, the first worker that is back must not take the partitions of all.
      takeFromNanos = now + timings.settleNanos();
      take(former.stream().filter(each -> !view.owners.containsKey(each)).toList(), quota);
      former.clear();
    }
    if (now >= takeFromNanos) {
      take(view.share(rank), quota);
      adopt(view, rank, timings.patienceNanos(), now);
    }
    giveUp(quota, now - stableSinceNanos >= timings.settleNanos());
    // The application may have left one of these names by itself.
    wanted.forEach(partition -> candidacies.enter(group.partition(partition)));
  }

  private void watchWorkers(GroupView view, long now) {
    Map<Integer, Long> present = view.membership();
    if (!present.equals(membership)) {
      membership = present;
      stableSinceNanos = now;
      adopted.clear();
      keep = FIRST_KEEP;
    }
    stableSinceNanos = Math.min(stableSinceNanos, now);
    if (!adopted.isEmpty() && now >= keepUntilNanos) {
      // The worker whose share it is may have recovered. If it has not, the next try comes later.
      adopted.clear();
      keep = Math.min(LONGEST_KEEP, 2 * keep);
    }
  }

  /** Q3: only free partitions, and only up to the quota. */
  private void take(List<Integer> free, int quota) {
    for (int partition : free) {
      if (wanted.size() - adopted.size() < quota) {
        wanted.add(partition);
      }
    }
  }

  /** Q5: the workers take turns, so that the partitions of a stuck worker are spread. */
  private void adopt(GroupView view, int rank, long patienceNanos, long now) {
    Map<Integer, Long> since = new HashMap<>();
    for (int partition : view.free) {
      long sinceNanos = freeSinceNanos.getOrDefault(partition, now);
      since.put(partition, sinceNanos);
      long turn = (now - sinceNanos) / patienceNanos;
      if (turn > 0 && (partition + turn) % view.workers.size() == rank && wanted.add(partition)) {
        adopted.add(partition);
        keepUntilNanos = now + keep * patienceNanos;
      }
    }
    freeSinceNanos = since;
  }

  /** Q4: first the requests, which cost nothing, and then the partitions that came last. */
  private void giveUp(int quota, boolean isSettled) {
    List<Integer> newestFirst = new ArrayList<>(wanted);
    newestFirst.removeAll(adopted);
    Collections.reverse(newestFirst);
    List<Integer> order =
        new ArrayList<>(newestFirst.stream().filter(each -> !owns(each)).toList());
    if (isSettled) {
      newestFirst.stream().filter(this::owns).forEach(order::add);
    }
    order.stream().limit(Math.max(0, newestFirst.size() - quota)).forEach(this::leave);
  }

  void leaveAll() {
    List.copyOf(wanted).forEach(this::leave);
  }

  private void leave(int partition) {
    wanted.remove(partition);
    adopted.remove(partition);
    candidacies.leave(group.partition(partition));
  }
}

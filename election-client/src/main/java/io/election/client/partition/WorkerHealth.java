package io.election.client.partition;

import io.election.client.participation.GrowingWait;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Decides when a worker leaves failing partitions to the others (rules Q8 to Q10). */
final class WorkerHealth {

  private static final long FIRST_REST_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MOST_NAMED = 16;

  final TaskFailures failures = new TaskFailures();

  private final WorkerSlot slot;
  private final WorkerShare share;
  private final GrowingWait rest = new GrowingWait();
  private long healthyPeerSinceNanos = Long.MAX_VALUE;
  private boolean isResting;

  WorkerHealth(WorkerSlot slot, WorkerShare share) {
    this.slot = slot;
    this.share = share;
  }

  /** Whether the worker stays out of the group. It returns early if no other worker is left. */
  boolean rests(GroupView view, long now) {
    failures.forgetRecovered(now);
    if (view.workers.isEmpty()) {
      rest.end(now);
    }
    isResting = rest.lasts(now);
    return isResting;
  }

  void plan(GroupView view, PlanTimings timings, long now) {
    List<Integer> owned = share.owned();
    boolean allFail = !owned.isEmpty() && owned.stream().allMatch(failures::hasFailed);
    slot.mark(WorkerMark.FAILING, allFail);
    healthyPeerSinceNanos =
        view.hasHealthyPeer(slot.number()) ? Math.min(healthyPeerSinceNanos, now) : Long.MAX_VALUE;
    // Q8: if the fault is common to all workers, their marks arrive within this time.
    long sinceNanos = now - 2 * timings.settleNanos();
    List<Integer> due =
        owned.stream().filter(each -> failures.keepsFailing(each, sinceNanos)).toList();
    failures.nextList();
    if (due.isEmpty() || healthyPeerSinceNanos > sinceNanos) {
      return;
    }
    // Q9: a single partition may itself be the cause.
    if (allFail && owned.size() > 1) {
      long untilNanos = rest.begin(FIRST_REST_NANOS, now);
      owned.forEach(each -> failures.handedOver(each, untilNanos));
      isResting = true;
      slot.leave();
      share.leaveAll();
    } else {
      for (int partition : due) {
        share
            .offer(partition, timings.patienceNanos(), now)
            .ifPresent(untilNanos -> failures.handedOver(partition, untilNanos));
      }
    }
  }

  Optional<String> trouble() {
    List<Integer> failing = failures.failing();
    if (failing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the task keeps failing on "
            + (failing.size() == 1 ? "partition " : "partitions ")
            + failing.stream()
                .limit(MOST_NAMED)
                .map(String::valueOf)
                .collect(Collectors.joining(", "))
            + (failing.size() > MOST_NAMED ? " and others" : "")
            + (isResting ? "; this worker has left the group and will join again later" : ""));
  }
}

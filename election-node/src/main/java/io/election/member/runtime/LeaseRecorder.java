package io.election.member.runtime;

import io.election.api.ElectionStatus;
import io.election.api.work.ShownLease;
import java.util.function.Supplier;

/**
 * Records the leases that a monitor shows (rule R1). A status is read and recorded under one lock,
 * so a caller that has seen the leadership end finds every earlier lease here.
 */
final class LeaseRecorder {

  private ShownLease shown = ShownLease.NONE;

  synchronized ElectionStatus show(Supplier<ElectionStatus> source) {
    ElectionStatus status = source.get();
    shown =
        shown.and(
            ShownLease.of(
                status.term(), status.uptime().toNanos(), status.leaseRemaining().toNanos()));
    return status;
  }

  synchronized ShownLease shown() {
    return shown;
  }
}

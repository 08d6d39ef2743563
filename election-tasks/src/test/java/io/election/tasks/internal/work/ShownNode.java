package io.election.tasks.internal.work;

import io.election.api.internal.LeadershipView;
import io.election.api.internal.LeadershipView.Glance;
import io.election.fixtures.ManualClock;
import java.time.Duration;

/** A leadership that the test grants, renews and ends. */
final class ShownNode {

  static final Duration LEASE = Duration.ofMillis(475);

  private record Lease(long term, long untilNanos) {}

  final ManualClock clock = new ManualClock();
  final LeadershipView shown = this::glance;
  private volatile Lease lease = new Lease(0, 0);

  /** Grants or renews the lease. */
  void leads(long term) {
    lease = new Lease(term, clock.getAsLong() + LEASE.toNanos());
  }

  void leadsNoMore() {
    lease = new Lease(lease.term(), 0);
  }

  private Glance glance() {
    Lease seen = lease;
    long now = clock.getAsLong();
    return new Glance(seen.term(), seen.untilNanos(), now < seen.untilNanos(), now);
  }
}

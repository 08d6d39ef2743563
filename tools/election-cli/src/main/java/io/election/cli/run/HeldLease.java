package io.election.cli.run;

import io.election.api.Leadership;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The lease of a leadership that this process has itself: read from memory. */
final class HeldLease extends LeaseSource {

  private final Leadership leadership;
  private final Duration ttl;
  private final LongSupplier clock;

  HeldLease(Leadership leadership, Duration ttl, WorkPermit permit, LongSupplier clock) {
    super("held lease", permit);
    this.leadership = leadership;
    this.ttl = ttl;
    this.clock = clock;
  }

  @Override
  void read(Runnable afterAnswer) {
    long askedNanos = clock.getAsLong();
    Duration remaining = leadership.remaining();
    if (remaining.isZero()) {
      permit.end(askedNanos, "leadership is lost");
    } else {
      // N28: the margins must not grow with a raised ttl, which the next leader may not grant.
      permit.vouched(remaining.compareTo(ttl) < 0 ? remaining : ttl, askedNanos);
    }
    afterAnswer.run();
  }

  @Override
  String failure() {
    return "too little of it is left";
  }
}

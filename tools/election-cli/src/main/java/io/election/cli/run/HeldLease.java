package io.election.cli.run;

import io.election.api.Leadership;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The lease of a leadership that this process has itself: read from memory. */
final class HeldLease extends LeaseSource {

  private final Leadership leadership;
  private final LongSupplier clock;

  HeldLease(Leadership leadership, WorkPermit permit, LongSupplier clock) {
    super("held lease", permit);
    this.leadership = leadership;
    this.clock = clock;
  }

  @Override
  void read(Runnable afterAnswer) {
    long askedNanos = clock.getAsLong();
    Duration remaining = leadership.remaining();
    if (remaining.isZero()) {
      permit.end(askedNanos, "leadership is lost");
    } else {
      permit.vouched(remaining, askedNanos);
    }
    afterAnswer.run();
  }

  @Override
  String failure() {
    return "too little of it is left";
  }
}

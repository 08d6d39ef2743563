package io.election.tasks.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One instant on both clocks of a replica.
 *
 * @param nanos of the monotonic clock, which decides about leases
 * @param wall of the wall clock, which decides only when a firing is due
 */
public record JobTime(long nanos, Instant wall) {

  /** Rounds the wall clock down to the precision of a record. */
  public JobTime {
    wall = wall.truncatedTo(ChronoUnit.MILLIS);
  }

  Duration since(long earlierNanos) {
    return Duration.ofNanos(nanos - earlierNanos);
  }

  boolean hasPassed(Duration time, long sinceNanos) {
    return since(sinceNanos).compareTo(time) >= 0;
  }

  /** Converts by the present offset, so an earlier jump of the wall clock has no effect. */
  Instant wallAt(long earlierNanos) {
    return wall.minusMillis(since(earlierNanos).toMillis());
  }
}

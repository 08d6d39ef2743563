package io.election.tasks.schedule;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** One firing that asks to run. Two requests are never equal. */
public final class JobRequest {

  /** The rule that has let a firing pass so far. */
  enum Origin {
    /** The record decides at the claim. */
    RECORD,
    /** Rules J1 and J2 have allowed a firing of the timer. */
    TIMER,
    /** Rule J1 catches up on the first firing. */
    CATCH_UP
  }

  final Origin origin;

  /** By the framework's timer; null for a firing on demand. */
  final @Nullable Instant due;

  /** The firing after it, if a stated schedule knows it. */
  final @Nullable Instant nextDue;

  JobRequest(Origin origin, @Nullable Instant due, @Nullable Instant nextDue) {
    this.origin = origin;
    this.due = due == null ? null : due.truncatedTo(ChronoUnit.MILLIS);
    this.nextDue = nextDue == null ? null : nextDue.truncatedTo(ChronoUnit.MILLIS);
  }

  static JobRequest onDemand() {
    return new JobRequest(Origin.RECORD, null, null);
  }
}

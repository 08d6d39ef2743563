package io.election.tasks.schedule;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One firing that asks to run. Two requests are never equal. */
public final class JobRequest {

  final @Nullable Instant due;
  final @Nullable Instant nextDue;

  /**
   * Describes a firing.
   *
   * @param due by the framework's timer; null for a firing on demand
   * @param nextDue the firing after it, if a {@linkplain JobSchedule.Stated stated} schedule knows
   *     it
   */
  public JobRequest(@Nullable Instant due, @Nullable Instant nextDue) {
    this.due = due == null ? null : due.truncatedTo(ChronoUnit.MILLIS);
    this.nextDue = nextDue == null ? null : nextDue.truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the due time by the framework's timer. */
  public Optional<Instant> due() {
    return Optional.ofNullable(due);
  }
}

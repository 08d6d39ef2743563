package io.election.framework.jobs;

import io.election.api.Election;
import io.election.tasks.schedule.IntervalJob;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of an {@link IntervalJob} (rule J1). No method blocks. */
public final class IntervalGuard {

  private final IntervalJob job;
  private final Supplier<Election> election;
  private final Runnable catchUp;

  IntervalGuard(boolean mayOverlap, Supplier<Election> election, Runnable catchUp) {
    this.job = new IntervalJob(mayOverlap);
    this.election = election;
    this.catchUp = catchUp;
  }

  /** Decides whether a firing runs, on the thread that would run it. */
  public boolean runs() {
    return job.fire(election.get().isLeader());
  }

  /**
   * Decides whether the skipped first firing runs, on the thread that would run it, since
   * leadership may end on the way there. If so, {@link #endCatchUp} has to follow.
   *
   * @param nextFiring null if there is none
   */
  public boolean beginCatchUp(@Nullable Instant nextFiring) {
    long untilNextNanos =
        nextFiring == null
            ? Long.MAX_VALUE
            : TimeUnit.NANOSECONDS.convert(Duration.between(Instant.now(), nextFiring));
    return job.catchUp(election.get().isLeader(), untilNextNanos);
  }

  /** Notes that the catch-up has ended, in whatever way. */
  public void endCatchUp() {
    job.caughtUp();
  }

  void look() {
    if (job.isOwed() && election.get().isLeader()) {
      catchUp.run();
    }
  }
}

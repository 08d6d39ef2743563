package io.election.quarkus.runtime;

import io.quarkus.scheduler.ScheduledExecution;

/** One schedule of a {@code @LeaderOnly} method. No method blocks, but for the application's. */
interface LeaderJob {

  /** Decides whether a firing runs, on the thread that would run it. */
  boolean runs(ScheduledExecution firing);

  /** Looks at the election: when leadership changes, and once a second. */
  void look();
}

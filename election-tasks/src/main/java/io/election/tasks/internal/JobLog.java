package io.election.tasks.internal;

import io.election.api.log.QueuedLogger;
import io.election.tasks.schedule.JobEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;

/** Puts the events of one job into words. */
record JobLog(String id) {

  private static final Logger LOG = QueuedLogger.create();

  void write(JobEvent event) {
    if (event instanceof JobEvent.CaughtUp late) {
      info("catches up on " + firings(late.first(), late.due()) + " with one run");
    } else if (event instanceof JobEvent.Missed missed) {
      warn(
          "missed "
              + firings(missed.first(), missed.last())
              + ": no replica could run it then, and it is too late to catch up");
    } else if (event instanceof JobEvent.LeftToUnmarked left) {
      info(
          "does not catch up on "
              + firings(left.first(), left.last())
              + ", since a replica without job records led then");
    } else if (event instanceof JobEvent.Rescheduled changed) {
      info("changes its schedule from '" + changed.before() + "' to '" + changed.after() + "'");
    } else if (event instanceof JobEvent.Abandoned run) {
      warn(
          "abandons its run of "
              + run.claim().due()
              + ", since replica "
              + run.claim().replica()
              + " stopped renewing it; the firing is "
              + (run.isRepeated() ? "repeated" : "not repeated"));
    } else if (event instanceof JobEvent.Lost run) {
      warn(
          "has lost the lease of its run of "
              + run.claim().due()
              + (run.isByOperator()
                  ? " to an operator, and interrupts the run"
                  : ", which goes on; another replica may run the job meanwhile"));
    } else if (event instanceof JobEvent.Refused refused && refused.isStoreFailing()) {
      warn("could not claim a firing, since the job store fails");
    }
  }

  private static String firings(Instant first, Instant last) {
    return first.isBefore(last)
        ? "its firings from " + first + " to " + last
        : "its firing of " + last;
  }

  void info(String text) {
    LOG.log(Level.INFO, "job " + id + " " + text);
  }

  void warn(String text) {
    LOG.log(Level.WARNING, "job " + id + " " + text);
  }
}

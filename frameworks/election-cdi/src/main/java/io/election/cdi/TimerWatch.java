package io.election.cdi;

import io.election.api.Election;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.tasks.internal.GivesWay;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the server ends a schedule on this replica because its method has failed. Payara
 * deletes a timer whose retry fails too, and any exception ends a {@code runAt} schedule. Safe for
 * use by any thread.
 */
final class TimerWatch {

  private final String method;
  private final Election election;

  // Guarded by this.
  private @Nullable Object timer;
  private @Nullable Registration obstacle;
  private boolean hasFailed;
  private boolean hadFailedBefore;
  private boolean isDeleted;

  TimerWatch(String method, Election election) {
    this.method = method;
    this.election = election;
  }

  /** The server fires the job, so its schedule exists. The timer is null for {@code runAt}. */
  synchronized void fires(@Nullable Object firing) {
    timer = firing;
    hadFailedBefore = hasFailed;
    hasFailed = false;
    isDeleted = false;
    if (obstacle != null) {
      obstacle.close();
      obstacle = null;
    }
  }

  /** The latest timeout has thrown or was rolled back. */
  synchronized void timeoutFails(boolean canBeCaughtUp) {
    // WildFly keeps a timer that fails, so one that vanishes there was cancelled.
    hasFailed = timer != null && !timer.getClass().getName().startsWith("org.jboss.");
    if (hasFailed && hadFailedBefore && !canBeCaughtUp) {
      giveWay(
          "the timer of " + method + " has failed twice, and the server may have deleted it",
          "deploy the application again, and let the server keep failed timers (Payara: reschedule-failed-timer)");
    }
  }

  void runAtFails() {
    giveWay(
        "an exception has ended the runAt schedule of " + method,
        "call the method or deploy the application again, and catch its exceptions or use LeaderScheduler");
  }

  /** K16: other replicas still have the schedule, so they come first. */
  private synchronized void giveWay(String cause, String remedy) {
    if (obstacle == null) {
      QueuedLogger.create().log(Level.ERROR, cause + ", so this replica campaigns last; " + remedy);
      obstacle =
          election instanceof GivesWay ours
              ? ours.giveWay(new GivesWay.Obstacle(cause, GivesWay.LONGEST_PAUSE))
              : () -> {};
    }
  }

  /** Returns whether the application has cancelled the timer. Only the called EJB may ask. */
  synchronized boolean isCancelled(GuardedUse use, EjbCalendar calendar) {
    if (isDeleted || EjbTimers.exists(timer, use, calendar)) {
      return false;
    }
    isDeleted = hasFailed;
    if (isDeleted) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the server has deleted the timer of "
                  + method
                  + " after it failed, so this replica runs each firing as a catch-up; deploy the application again to get the timer back");
    }
    return !isDeleted;
  }
}

package io.election.tasks.internal;

import io.election.tasks.schedule.JobCall;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Logs a failure of the job store, and its end. Only a repeat of the last failed call ends it,
 * since a store may refuse writes alone, or one record. For the driver's loop.
 */
final class StoreRecovery {

  private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final JobPlatform platform;
  private String failedId = "";
  private @Nullable Class<?> failedKind;
  private boolean isReported;
  private String reportedCause = "";
  private long reportedNanos;

  StoreRecovery(JobPlatform platform) {
    this.platform = platform;
  }

  /** Logs a failure, unless the log has lately told of the same one. */
  void report(String cause) {
    if (!isReported
        || !cause.equals(reportedCause)
        || platform.nanos() - reportedNanos >= REMINDER_NANOS) {
      isReported = true;
      reportedCause = cause;
      reportedNanos = platform.nanos();
      platform.log(Level.WARNING, "the job store fails, and firings wait for it: " + cause, null);
    }
  }

  void failed(ScheduledJob job, JobCall call) {
    if (!(call instanceof JobCall.RaiseFence)) {
      failedId = job.id();
      failedKind = call.getClass();
    }
  }

  void succeeded(ScheduledJob job, JobCall call) {
    if (isReported && call.getClass().equals(failedKind) && job.id().equals(failedId)) {
      isReported = false;
      platform.log(Level.INFO, "the job store works again", null);
    }
  }
}

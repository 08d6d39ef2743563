package io.election.tasks.internal;

import io.election.tasks.schedule.JobCall;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Logs the end of a reported failure of the job store. Only a repeat of the last failed call
 * counts, since a store may refuse writes alone, or one record. For the driver's loop.
 */
final class StoreRecovery {

  private final JobPlatform platform;
  private String failedId = "";
  private @Nullable Class<?> failedKind;
  private boolean isReported;

  StoreRecovery(JobPlatform platform) {
    this.platform = platform;
  }

  void reported() {
    isReported = true;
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

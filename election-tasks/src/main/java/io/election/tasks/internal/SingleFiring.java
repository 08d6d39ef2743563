package io.election.tasks.internal;

import io.election.tasks.schedule.JobRequest;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.RecordedJob;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Implements {@link io.election.api.Elections#runOnce}. */
public final class SingleFiring {

  private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");

  private SingleFiring() {}

  /** Claims the firing, runs it on the calling thread, and returns whether it ran. */
  public static boolean run(JobDriver driver, String id, Instant due, Runnable task) {
    Objects.requireNonNull(task, "task");
    if (id.isBlank() || due.isBefore(Instant.EPOCH) || !due.isBefore(YEAR_10000)) {
      throw new IllegalArgumentException(
          "runOnce needs an id that is not blank, and a due time from 1970 to 9999");
    }
    JobSpec spec = new JobSpec(id, JobSchedule.Stated.RUN_ONCE, JobSpec.ALWAYS, 0, false, false);
    DrivenJob job = driver.add(spec, "", () -> RecordedJob.NO_ELECTION);
    try {
      Optional<ClaimedRun> run = job.await(job.claim(new JobRequest(due, null)));
      if (run.isEmpty()) {
        driver
            .refusal()
            .ifPresent(
                cause -> {
                  throw new IllegalStateException("runOnce needs a job store: " + cause);
                });
        job.check();
        if (driver.isStopping() || Thread.currentThread().isInterrupted()) {
          new JobLog(id)
              .warn(
                  "leaves its firing of "
                      + due
                      + " to other replicas, because of a stop or an interrupt");
        }
      }
      run.ifPresent(claimed -> run(claimed, task));
      return run.isPresent();
    } finally {
      job.retire();
      driver.awaitRecorded(job);
    }
  }

  private static void run(ClaimedRun run, Runnable task) {
    try {
      run.run(task);
      run.end(null);
    } catch (RuntimeException | Error failure) {
      run.end(failure);
      throw failure;
    }
  }
}

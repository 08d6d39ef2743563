package io.election.framework.internal.modes;

import io.election.api.internal.LeaderMarks;
import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobThreads;
import io.election.tasks.internal.MemoryJobStore;
import io.election.tasks.internal.work.SuspensionAwareClock;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the records of {@code @Exclusive} jobs for one start of a test or of dev mode that has no
 * job store. It opens nothing before the first such job. Safe for use by any thread.
 */
public final class MemoryJobs implements LeaderMarks {

  private final Settings settings;

  // Guarded by this.
  private @Nullable JobDriver driver;
  private boolean isStopping;

  public MemoryJobs(Settings settings) {
    this.settings = settings;
  }

  public synchronized JobDriver driver() {
    if (driver == null) {
      driver =
          new JobDriver(
              new MemoryJobStore(),
              this,
              new ClientKeys(settings).jobRunner(),
              new JobThreads(new SuspensionAwareClock()));
      if (isStopping) {
        driver.beginStop();
      }
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "@Exclusive jobs keep their records in memory, since this test or dev mode has no job store; production needs one, from its engine or from election.schedule.store=jdbc");
    }
    return driver;
  }

  /** Returns the driver, if a job has needed it. */
  public synchronized Optional<JobDriver> existing() {
    return Optional.ofNullable(driver);
  }

  /** Returns a participant whose stop also ends these jobs. */
  public Participant addTo(Participant engine) {
    Runnable stop =
        () -> {
          beginStop();
          try {
            engine.close().run();
          } finally {
            existing().ifPresent(own -> own.close(settings.drainTimeout()));
          }
        };
    return engine.withJobs(engine.jobs(), stop);
  }

  private synchronized void beginStop() {
    isStopping = true;
    existing().ifPresent(JobDriver::beginStop);
  }

  @Override
  public Optional<Duration> sinceUnmarkedLeader(String name) {
    return Optional.empty();
  }

  /** No other replica shares these records, so a run need not keep the name after its end. */
  @Override
  public boolean reserve(String name, Duration time) {
    return true;
  }
}

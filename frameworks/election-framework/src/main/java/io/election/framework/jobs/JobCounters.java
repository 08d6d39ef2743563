package io.election.framework.jobs;

import io.election.api.lease.JobRecord;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.schedule.JobEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The figures of one method over all its schedules and overloads, or of all jobs in code. */
final class JobCounters implements JobMetrics.Runs {

  final AtomicLong missed = new AtomicLong();
  private final AtomicLong skipped = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong abandoned = new AtomicLong();
  final Set<ScheduledJob> jobs = ConcurrentHashMap.newKeySet(1);

  volatile Consumer<Duration> lateness = time -> {};
  volatile Consumer<Duration> duration = time -> {};

  long overdueJobs() {
    return methods(job -> job.problem().isPresent());
  }

  private long methods(Predicate<ScheduledJob> condition) {
    return jobs.stream().filter(condition).map(job -> job.declared().method()).distinct().count();
  }

  void count(JobEvent event) {
    switch (event) {
      case JobEvent.Missed firings -> missed.addAndGet(firings.count());
      case JobEvent.MissedUnrecorded _ -> missed.incrementAndGet();
      case JobEvent.Skipped firings -> skipped.addAndGet(firings.count());
      case JobEvent.Failed _ -> failed.incrementAndGet();
      case JobEvent.Abandoned _, JobEvent.Stopped _ -> abandoned.incrementAndGet();
      case JobEvent.Lost lost when lost.isOnlyReport() -> abandoned.incrementAndGet();
      case JobEvent.TimedOut run when !run.wasAbandoned() -> abandoned.incrementAndGet();
      case JobEvent.Lost _,
          JobEvent.TimedOut _,
          JobEvent.Started _,
          JobEvent.StartedUnrecorded _,
          JobEvent.Refused _,
          JobEvent.Reserve _,
          JobEvent.FailedAttempt _,
          JobEvent.Queued _,
          JobEvent.CaughtUp _,
          JobEvent.LeftToUnmarked _,
          JobEvent.Rescheduled _,
          JobEvent.Inherited _,
          JobEvent.LacksLeader _,
          JobEvent.Problem _ -> {}
    }
  }

  @Override
  public long failed() {
    return failed.get();
  }

  @Override
  public long abandoned() {
    return abandoned.get();
  }

  @Override
  public long skipped() {
    return skipped.get();
  }

  @Override
  public Duration oldestRun() {
    return jobs.stream()
        .map(ScheduledJob::oldestRun)
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  @Override
  public Optional<Instant> lastSuccess() {
    return jobs.stream()
        .flatMap(job -> job.record().stream())
        .flatMap(record -> Stream.ofNullable(record.lastSuccess()))
        .max(Instant::compareTo);
  }

  @Override
  public boolean isPaused() {
    return pausedJobs() > 0;
  }

  @Override
  public long pausedJobs() {
    return methods(job -> job.record().filter(JobRecord::paused).isPresent());
  }
}

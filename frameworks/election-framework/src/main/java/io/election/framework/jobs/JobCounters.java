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
    if (event instanceof JobEvent.Missed firings) {
      missed.addAndGet(firings.count());
    } else if (event instanceof JobEvent.MissedUnrecorded) {
      missed.incrementAndGet();
    } else if (event instanceof JobEvent.Failed) {
      failed.incrementAndGet();
    } else if (event instanceof JobEvent.Abandoned
        || event instanceof JobEvent.Stopped
        || (event instanceof JobEvent.Lost lost && lost.isByOperator())) {
      abandoned.incrementAndGet();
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

package io.election.framework.jobs;

import io.election.api.lease.JobRecord;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.schedule.JobEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The figures of one method, over all its schedules and overloads. */
final class JobCounters implements JobMetrics.Runs {

  final AtomicLong missed = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong abandoned = new AtomicLong();
  final List<ScheduledJob> jobs = new CopyOnWriteArrayList<>();

  volatile Consumer<Duration> lateness = time -> {};
  volatile Consumer<Duration> duration = time -> {};

  private Stream<JobRecord> records() {
    return jobs.stream().flatMap(job -> job.record().stream());
  }

  boolean isOverdue() {
    return jobs.stream().anyMatch(job -> job.problem().isPresent());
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
    return records()
        .flatMap(record -> Stream.ofNullable(record.lastSuccess()))
        .max(Instant::compareTo);
  }

  @Override
  public boolean isPaused() {
    return records().anyMatch(JobRecord::paused);
  }
}

package io.election.tasks.internal;

import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobMachine.Poll;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobTime;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Decides when a driver visits each job. Any job is visited after a change, at its next time, after
 * a jump of the wall clock, and in its turn of the full read. Beyond that, a busy job is visited at
 * each tick, a job that {@linkplain JobMachine#rest rests} not at all, and the others by the {@link
 * JobSweep}. Used by the driver's thread alone.
 */
final class JobVisits {

  private static final int TICKS_PER_POLL = 4;
  private static final int POLLS_PER_FULL_READ = 5;
  private static final Duration LEAST_JUMP = Duration.ofSeconds(1);
  private static final Instant NEVER = Instant.ofEpochMilli(Long.MAX_VALUE / 2);

  final long tickNanos;

  private final DrivenJobs jobs;
  private final JobPlatform platform;
  private final int fullRead;
  private final Set<ScheduledJob> busy = new LinkedHashSet<>();
  private final Set<ScheduledJob> awake = new LinkedHashSet<>();
  private final JobSweep<ScheduledJob> sweep;

  /** In milliseconds of the wall clock. */
  private final TimeQueue<ScheduledJob> nextTimes = new TimeQueue<>();

  private JobTime latest;
  private long nextTickNanos;
  private long ticks;

  JobVisits(DrivenJobs jobs, JobRunner runner, JobPlatform platform, int fullRead) {
    this.jobs = jobs;
    this.platform = platform;
    this.fullRead = fullRead;
    this.tickNanos = runner.pollInterval().toNanos() / TICKS_PER_POLL;
    this.sweep = new JobSweep<>(() -> List.copyOf(awake).iterator(), platform::nanos, tickNanos);
    this.latest = platform.now();
    this.nextTickNanos = latest.nanos();
  }

  /** Visits the jobs that have changed, and those whose turn has come. It takes over the set. */
  void advance(Set<ScheduledJob> due, BiConsumer<ScheduledJob, Poll> visit) {
    JobTime now = platform.now();
    Instant expected = latest.wall().plusNanos(now.nanos() - latest.nanos());
    if (Duration.between(expected, now.wall()).abs().compareTo(LEAST_JUMP) > 0) {
      wakeAll();
    }
    latest = now;
    long millis = now.wall().toEpochMilli();
    for (var job = nextTimes.takeDue(millis); job != null; job = nextTimes.takeDue(millis)) {
      due.add(job);
    }
    BiConsumer<ScheduledJob, Poll> once =
        (job, poll) -> {
          due.remove(job);
          visit.accept(job, poll);
        };
    if (now.nanos() - nextTickNanos >= 0) {
      nextTickNanos = now.nanos() + tickNanos;
      // A renewal must not wait for the sweep.
      due.addAll(busy);
      if (ticks % (TICKS_PER_POLL * POLLS_PER_FULL_READ) == 0) {
        sweep.request(Poll.ALL);
        jobs.takeTurns(fullRead).stream()
            .filter(job -> !awake.contains(job))
            .forEach(job -> once.accept(job, Poll.ALL));
      } else {
        sweep.request(ticks % TICKS_PER_POLL == 0 ? Poll.ACTIVE : Poll.NONE);
      }
      ticks++;
    }
    sweep.advance(once);
    due.forEach(job -> visit.accept(job, Poll.NONE));
  }

  /** Plans the next visit of a job, at the end of the present one. */
  void plan(ScheduledJob job, JobMachine machine) {
    Optional<Instant> rest = machine.rest();
    Instant next = rest.orElseGet(machine::nextDue);
    if (next.isBefore(NEVER)) {
      nextTimes.plan(job, next.plusNanos(TimeUnit.MILLISECONDS.toNanos(1) - 1).toEpochMilli());
    }
    keep(busy, job, machine.isBusy());
    keep(awake, job, rest.isEmpty());
  }

  private static void keep(Set<ScheduledJob> set, ScheduledJob job, boolean belongs) {
    if (belongs) {
      set.add(job);
    } else {
      set.remove(job);
    }
  }

  /** Has the next sweep visit a job. */
  void wake(ScheduledJob job) {
    awake.add(job);
  }

  void wakeAll() {
    awake.addAll(jobs.all());
  }

  void forget(ScheduledJob job) {
    busy.remove(job);
    awake.remove(job);
    nextTimes.cancel(job);
  }

  /** Lets go of all jobs. */
  void end() {
    List.copyOf(awake).forEach(this::forget);
    while (nextTimes.nextTime() < Long.MAX_VALUE) {
      nextTimes.takeDue(nextTimes.nextTime());
    }
    sweep.end();
  }

  long nanosUntilNext() {
    Instant wall = platform.wall();
    long nanos = Math.min(nextTickNanos - platform.nanos(), sweep.nanosUntilSlice());
    Instant next = Instant.ofEpochMilli(nextTimes.nextTime());
    return Math.max(
        0, next.isBefore(wall.plusNanos(nanos)) ? Duration.between(wall, next).toNanos() : nanos);
  }
}

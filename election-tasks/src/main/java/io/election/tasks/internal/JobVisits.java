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
 * JobSweep}. In a long queue, most jobs that {@linkplain JobMachine#onlyWaits only wait} rest on
 * the leader, and have a slower sweep on a follower. Used by the driver's thread alone.
 */
final class JobVisits {

  private static final int TICKS_PER_POLL = 4;
  private static final int POLLS_PER_FULL_READ = 5;

  /** At most two ttls, so a follower sees that a queue moves before a job is overdue (rule J12). */
  private static final int POLLS_PER_SLOW_SWEEP = 10;

  /** So many jobs stay in the quick sweep, and report in time that their queue has stopped. */
  private static final int MOST_AWAKE_WAITING = 50;

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
  private static final Duration LEAST_JUMP = Duration.ofSeconds(1);
  private static final Instant NEVER = Instant.ofEpochMilli(Long.MAX_VALUE / 2);

  final long tickNanos;

  private final DrivenJobs jobs;
  private final JobPlatform platform;
  private final int fullRead;
  private final Set<ScheduledJob> busy = new LinkedHashSet<>();
  private final Set<ScheduledJob> awake = new LinkedHashSet<>();
  private final JobSweep<ScheduledJob> sweep;

  /** The jobs of the slow sweep. A leader knows its own claims, so it has none. */
  private final Set<ScheduledJob> waiting = new LinkedHashSet<>();

  private final JobSweep<ScheduledJob> slowSweep;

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
    this.slowSweep =
        new JobSweep<>(() -> List.copyOf(waiting).iterator(), platform::nanos, tickNanos);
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
            .filter(job -> !awake.contains(job) && !waiting.contains(job))
            .forEach(job -> once.accept(job, Poll.ALL));
      } else {
        sweep.request(ticks % TICKS_PER_POLL == 0 ? Poll.ACTIVE : Poll.NONE);
      }
      if (ticks % (TICKS_PER_POLL * POLLS_PER_SLOW_SWEEP) == 0) {
        slowSweep.request(Poll.ALL);
      }
      ticks++;
    }
    sweep.advance(once);
    slowSweep.advance(once);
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
    boolean waits =
        rest.isEmpty()
            && awake.size() - (awake.contains(job) ? 1 : 0) >= MOST_AWAKE_WAITING
            && machine.onlyWaits()
            && (!machine.leads() || job.timer.hasFiringQueued());
    keep(awake, job, rest.isEmpty() && !waits);
    keep(waiting, job, waits && !machine.leads());
    if (waits && machine.leads()) {
      // A firing that is dropped on its way to a claim wakes nobody.
      nextTimes.plan(job, latest.wall().plus(LONGEST_WAIT).toEpochMilli());
    }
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
    waiting.remove(job);
    nextTimes.cancel(job);
  }

  /** Lets go of all jobs. */
  void end() {
    List.copyOf(awake).forEach(this::forget);
    while (nextTimes.nextTime() < Long.MAX_VALUE) {
      nextTimes.takeDue(nextTimes.nextTime());
    }
    waiting.clear();
    sweep.end();
    slowSweep.end();
  }

  long nanosUntilNext() {
    Instant wall = platform.wall();
    long nanos =
        Math.min(
            nextTickNanos - platform.nanos(),
            Math.min(sweep.nanosUntilSlice(), slowSweep.nanosUntilSlice()));
    Instant next = Instant.ofEpochMilli(nextTimes.nextTime());
    return Math.max(
        0, next.isBefore(wall.plusNanos(nanos)) ? Duration.between(wall, next).toNanos() : nanos);
  }
}

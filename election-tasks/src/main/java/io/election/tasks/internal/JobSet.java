package io.election.tasks.internal;

import io.election.api.Election;
import io.election.api.internal.FenceStore;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSettings;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The scheduled jobs of one application. Each looks at its election when leadership changes, and
 * once a second. That takes one thread, which exists only while there is a job: the application's
 * scheduler may be busy. Safe for use by any thread.
 */
public final class JobSet {

  static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Each job may wake the loop, which looks at all. A rest in between keeps that work linear. */
  static final int JOBS_PER_MILLI_OF_REST = 10;

  final JobPlatform platform;
  final JobSettings settings;
  final Function<Election, Optional<JobRecords>> records;
  final Supplier<Optional<FenceStore>> fences;
  final Runnable wake;

  private final Queue<ScheduledJob> jobs = new ConcurrentLinkedQueue<>();

  /** The schedules of each method. Guarded by this. */
  private final Map<Object, List<ScheduledJob>> byMethod = new HashMap<>();

  private final AtomicBoolean hasReportedNoStore = new AtomicBoolean();
  private volatile boolean hasStarted;

  /** Used by the loop alone. */
  private long restsUntilNanos;

  /**
   * Makes a set whose jobs do not look at their elections before {@link #start}.
   *
   * @param records says where the jobs of an election keep their records; it must not block
   * @param fences returns the table of fences, if the application has a fenced method
   */
  public JobSet(
      JobPlatform platform,
      JobSettings settings,
      Function<Election, Optional<JobRecords>> records,
      Supplier<Optional<FenceStore>> fences) {
    this.platform = platform;
    this.settings = settings;
    this.records = records;
    this.fences = fences;
    this.restsUntilNanos = platform.nanos();
    this.wake = platform.loop("election-jobs", this::look);
  }

  /**
   * Adds one schedule.
   *
   * @param retryDelay the first wait after a failure; zero if failed runs are not repeated
   * @param election is not asked before {@link #start} or the first firing
   * @param listener hears each event; it must not block
   */
  public ScheduledJob add(
      JobSpec spec,
      Duration retryDelay,
      Supplier<Election> election,
      JobTimer timer,
      Consumer<JobEvent> listener) {
    ScheduledJob job;
    synchronized (this) {
      List<ScheduledJob> siblings =
          byMethod.computeIfAbsent(timer.method(), method -> new ArrayList<>());
      ScheduledJob sibling = siblings.isEmpty() ? null : siblings.get(0);
      job = new ScheduledJob(this, spec, retryDelay, election, timer, listener, sibling);
      siblings.add(job);
      jobs.add(job);
    }
    if (hasStarted) {
      job.watch();
    }
    wake.run();
    return job;
  }

  /** Returns the jobs that are not closed. */
  public Stream<ScheduledJob> jobs() {
    return jobs.stream().filter(job -> !job.isClosed());
  }

  /** To be called when the application has started, so that no catch-up finds it half ready. */
  public void start() {
    hasStarted = true;
    jobs.forEach(ScheduledJob::watch);
  }

  /** Returns whether {@link #start} was called. */
  public boolean hasStarted() {
    return hasStarted;
  }

  private long look() {
    long rest = restsUntilNanos - platform.nanos();
    if (rest > 0) {
      return rest;
    }
    long nanos = LOOK_NANOS;
    for (Iterator<ScheduledJob> each = jobs.iterator(); each.hasNext(); ) {
      ScheduledJob job = each.next();
      try {
        long hold = job.look();
        nanos = hold > 0 ? Math.min(nanos, hold) : nanos;
        if (hold == 0 && job.isClosed()) {
          each.remove();
          leaveSiblings(job);
        }
      } catch (RuntimeException failure) {
        platform.log(
            Level.ERROR, "a scheduled job could not be checked against its election", failure);
      }
    }
    restsUntilNanos =
        platform.nanos() + TimeUnit.MILLISECONDS.toNanos(jobs.size() / JOBS_PER_MILLI_OF_REST);
    return jobs.isEmpty() ? JobPlatform.UNTIL_WOKEN : nanos;
  }

  private synchronized void leaveSiblings(ScheduledJob job) {
    job.leaveSiblings();
    Objects.requireNonNull(byMethod.get(job.method)).remove(job);
    byMethod.remove(job.method, List.of());
  }

  /** The page shows an id with its election. Removing that here would change released records. */
  void warnOfCopiedId(JobSpec job) {
    if (job.name().startsWith(job.election() + "/")) {
      platform.log(
          Level.WARNING,
          "job "
              + job.id()
              + " has its election twice in its id; if you mean the record "
              + job.name()
              + ", write the id without '"
              + job.election()
              + "/'",
          null);
    }
  }

  void reportNoStore(Level level, String cause) {
    if (!hasReportedNoStore.getAndSet(true)) {
      platform.log(
          level,
          "scheduled jobs have no job store, so "
              + (settings.requiresStore()
                  ? "they do not run: "
                  : "a firing during a change of leader is missed: ")
              + cause,
          null);
    }
  }
}

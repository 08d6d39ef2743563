package io.election.framework.jobs;

import io.election.api.DurationFormat;
import io.election.api.Election;
import io.election.api.LeadershipAcquired;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.internal.JobDriver;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the guards of an application's scheduled {@code @LeaderOnly} methods, one for each
 * schedule. It lets each guard look at its election when leadership changes, and once a second.
 * That takes one thread, which exists only if there is a job: the application's scheduler may be
 * busy.
 */
public final class JobGuards implements AutoCloseable {

  private static final Logger LOG = QueuedLogger.create();

  private static final long USUAL_SKEW_SECONDS = 5;
  private static final long LOOK_MILLIS = 1_000;

  /** For so long after a claim, a successor without records has to wait (rule J14). */
  final Duration reservation;

  private final Duration maxClockSkew;

  private final JobStoreChoice store;
  private final Supplier<JobMetrics> metrics;
  private final Function<Election, Optional<JobRecords>> records;
  private final AtomicBoolean hasReportedNoStore = new AtomicBoolean();

  /** Each job, with the end of its looks. */
  private final Map<ScheduledJob, Registration> jobs = new ConcurrentHashMap<>();

  /** A method may have several schedules or overloads, and has one counter. */
  private final Map<String, JobCounters> counters = new ConcurrentHashMap<>();

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("election-jobs"));

  // Guarded by this.
  private final List<Runnable> waitingForStart = new ArrayList<>();
  private final List<Registration> subscriptions = new ArrayList<>();
  private volatile boolean hasStarted;

  /**
   * Makes guards that do not look at their elections before {@link #start}.
   *
   * @param records says where the jobs of an election keep their records; it must not block
   */
  public JobGuards(
      Settings settings,
      Supplier<JobMetrics> metrics,
      Function<Election, Optional<JobRecords>> records) {
    this.maxClockSkew = settings.value("election.schedule.max-clock-skew", DurationFormat::parse);
    // The hold of rule J2 ends with the drain, and a reservation must not last longer.
    this.reservation = Collections.min(List.of(maxClockSkew, settings.drainTimeout()));
    this.store = JobStoreChoice.of(settings);
    this.metrics = metrics;
    this.records = records;
    if (maxClockSkew.compareTo(settings.drainTimeout()) > 0
        && maxClockSkew.toSeconds() > USUAL_SKEW_SECONDS) {
      LOG.log(
          Level.WARNING,
          "election.schedule.max-clock-skew is longer than election.drain-timeout, which ends its wait; set it to the real difference between the clocks, since it is no pause between runs");
    }
  }

  /**
   * Guards one schedule.
   *
   * @param election is not asked before {@link #start} or the first firing
   * @throws StartRefusedException if the id is taken, or the timer cannot follow an option
   */
  public ScheduledJob job(JobDeclaration declared, Supplier<Election> election, JobTimer jobTimer) {
    if (declared.retries() > 0 && !jobTimer.firesOnDemand()) {
      throw new StartRefusedException(
          "@JobOptions on %s cannot be used: its timer cannot fire on demand, so remove retries",
          declared.method());
    }
    for (ScheduledJob other : jobs.keySet()) {
      if (other.declaration.id().equals(declared.id())
          && other.declaration.election().equals(declared.election())) {
        throw new StartRefusedException(
            "%s and %s have the same job id '%s'; give each its own in @JobOptions",
            other.declaration.method(), declared.method(), declared.id());
      }
    }
    ScheduledJob job =
        new ScheduledJob(this, declared, election, jobTimer, counter(declared.method()));
    jobs.put(job, watch(election, job::look));
    return job;
  }

  void remove(ScheduledJob job) {
    Optional.ofNullable(jobs.remove(job)).ifPresent(Registration::close);
  }

  private JobCounters counter(String method) {
    JobCounters counter =
        new JobCounters(
            () ->
                jobs.keySet().stream()
                    .filter(job -> job.declaration.method().equals(method))
                    .flatMap(job -> job.lastRecord().stream()));
    JobCounters known = counters.putIfAbsent(method, counter);
    if (known != null) {
      return known;
    }
    metrics.get().showMissedFirings(method, counter.missed::get);
    metrics.get().showRuns(method, counter);
    metrics.get().showOverdue(method, () -> overdue().contains(method));
    return counter;
  }

  /** Returns the jobs, once the application has started. */
  public List<LocalJob> describe(String defaultElection) {
    return hasStarted
        ? jobs.keySet().stream().map(job -> job.describe(defaultElection)).toList()
        : List.of();
  }

  /** Returns the methods that are overdue or cannot run (rule J12). */
  public List<String> overdue() {
    return jobs.keySet().stream()
        .filter(ScheduledJob::isOverdue)
        .map(job -> job.declaration.method())
        .distinct()
        .sorted()
        .toList();
  }

  Optional<JobRecords> records(Election election) {
    return store == JobStoreChoice.NONE ? Optional.empty() : records.apply(election);
  }

  boolean requiresStore() {
    return store == JobStoreChoice.JDBC;
  }

  /** Decides between the two sets of rules, and says once why there is no store. */
  boolean usesStore(JobRecords place) {
    Optional<String> cause =
        place
            .driver()
            .map(JobDriver::refusal)
            .orElse(
                Optional.of(
                    "this engine has none; to use the application's database, set election.schedule.store=jdbc"));
    if (cause.isPresent() && !hasReportedNoStore.getAndSet(true)) {
      LOG.log(
          place.driver().isPresent() ? Level.WARNING : Level.INFO,
          "scheduled jobs have no job store, so "
              + (requiresStore()
                  ? "they do not run: "
                  : "a firing during a change of leader is missed: ")
              + cause.get());
    }
    return cause.isEmpty() || requiresStore();
  }

  boolean hasStarted() {
    return hasStarted;
  }

  CronGuard cronGuard(
      String method,
      Supplier<Election> election,
      Supplier<@Nullable Instant> nextFiring,
      AtomicLong counter) {
    return new CronGuard(method, maxClockSkew, election, nextFiring, timer, counter);
  }

  /** The look is told whether a leadership has begun. */
  private synchronized Registration watch(Supplier<Election> election, Consumer<Boolean> look) {
    List<Registration> parts = new ArrayList<>();
    Runnable begin =
        () -> {
          if (!timer.isShutdown()) {
            Future<?> looks =
                timer.scheduleWithFixedDelay(
                    () -> lookOnce(look, false), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
            parts.add(() -> looks.cancel(false));
            parts.add(
                election
                    .get()
                    .subscribe(event -> lookOnce(look, event instanceof LeadershipAcquired)));
            subscriptions.addAll(parts);
          }
        };
    if (hasStarted) {
      begin.run();
    } else {
      waitingForStart.add(begin);
    }
    return () -> unwatch(begin, parts);
  }

  private synchronized void unwatch(Runnable begin, List<Registration> parts) {
    waitingForStart.remove(begin);
    subscriptions.removeAll(parts);
    parts.forEach(Registration::close);
  }

  private void lookOnce(Consumer<Boolean> look, boolean isNewLeadership) {
    try {
      if (!timer.isShutdown()) {
        look.accept(isNewLeadership);
      }
    } catch (RuntimeException failure) {
      LOG.log(Level.ERROR, "a scheduled job could not be checked against its election", failure);
    }
  }

  /** To be called when the application has started, so that no catch-up finds it half ready. */
  public synchronized void start() {
    hasStarted = true;
    waitingForStart.forEach(Runnable::run);
    waitingForStart.clear();
  }

  /** Ends all looks. The thread ends when the last cron run has held the lease for long enough. */
  @Override
  public synchronized void close() {
    timer.shutdown();
    jobs.keySet().forEach(ScheduledJob::close);
    subscriptions.forEach(Registration::close);
    subscriptions.clear();
  }
}

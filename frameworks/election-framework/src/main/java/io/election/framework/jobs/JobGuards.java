package io.election.framework.jobs;

import io.election.api.DurationFormat;
import io.election.api.Election;
import io.election.api.internal.FenceStore;
import io.election.api.log.QueuedLogger;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.internal.JobListeners;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.internal.JobSet;
import io.election.tasks.internal.JobThreads;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.SuspensionAwareClock;
import io.election.tasks.schedule.JobSettings;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gives an application's {@link JobSet} its keys and metrics, and refuses wrong declarations. */
public final class JobGuards implements AutoCloseable {

  /** Rule J21 applies unless this key is false. */
  public static final String SHARE_KEY = "election.schedule.share-former-records";

  private static final long USUAL_SKEW_SECONDS = 5;

  private final JobSet jobs;
  private final boolean isSteered;
  private final Supplier<Optional<RealReplicas>> realReplicas;
  private final JobMeters meters;
  private final Map<List<String>, JobSpec> ids = new ConcurrentHashMap<>();

  /**
   * See {@link JobSet#JobSet}.
   *
   * @param isSteered whether only {@link StagedFirings} and operators fire the jobs
   * @param realReplicas is asked when a job is declared; empty outside tests and dev mode
   */
  public JobGuards(
      Settings settings,
      Supplier<JobMetrics> metrics,
      Function<Election, Optional<JobRecords>> records,
      Supplier<Optional<FenceStore>> fences,
      boolean isSteered,
      Supplier<Optional<RealReplicas>> realReplicas) {
    this.realReplicas = isSteered ? Optional::empty : realReplicas;
    this.isSteered = isSteered;
    Duration skew =
        isSteered
            ? Duration.ZERO
            : settings.value("election.schedule.max-clock-skew", DurationFormat::parse);
    JobStoreChoice store = isSteered ? JobStoreChoice.AUTO : JobStoreChoice.of(settings);
    this.meters = new JobMeters(settings, metrics);
    this.jobs =
        new JobSet(
            new JobThreads(new SuspensionAwareClock()),
            new JobSettings(
                skew,
                Collections.min(List.of(skew, settings.drainTimeout())),
                settings.text(SHARE_KEY).isEmpty() || settings.flag(SHARE_KEY)),
            store == JobStoreChoice.NONE
                ? election ->
                    NameLock.isExclusive(election)
                        ? records.apply(election)
                        : Optional.of(new JobRecords("", Optional.empty(), true))
                : records,
            fences);
    if (skew.compareTo(settings.drainTimeout()) > 0 && skew.toSeconds() > USUAL_SKEW_SECONDS) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "election.schedule.max-clock-skew is longer than election.drain-timeout, which ends its wait; set it to the real difference between the clocks, since it is no pause between runs");
    }
  }

  /** Guards a schedule whose failed runs are not repeated. */
  public ScheduledJob job(JobSpec declared, Supplier<Election> election, JobTimer timer) {
    return job(declared, Duration.ZERO, election, timer);
  }

  /**
   * Guards one schedule.
   *
   * @param retryDelay the first wait after a failure; zero if failed runs are not repeated
   * @param election is not asked before {@link #start} or the first firing
   * @throws StartRefusedException if the id is taken, or the timer cannot follow an option
   */
  public ScheduledJob job(
      JobSpec declared, Duration retryDelay, Supplier<Election> election, JobTimer timer) {
    if ((declared.retries() > 0 || declared.runsOnLeadership()) && !declared.firesOnDemand()) {
      throw new StartRefusedException(
          "@JobOptions on %s cannot be used: its timer cannot fire on demand, so remove %s",
          declared.method(), declared.retries() > 0 ? "retries" : "runOnLeadership");
    }
    if (declared.schedule().isFrequent() && !retryDelay.isZero()) {
      throw new StartRefusedException(
          "job %s fires more than once a second, so its next firing would replace each retry; remove retryDelay",
          declared.method());
    }
    if (declared.hasTimeout() && (declared.mayOverlap() || !timer.hasRecord())) {
      throw new StartRefusedException(
          "@JobOptions on %s cannot be used: %s",
          declared.method(),
          declared.mayOverlap()
              ? JobDeclaration.NO_TIMEOUT_WITH_OVERLAP
              : "its timers have no record, so remove timeout, or schedule it with LeaderScheduler");
    }
    JobSpec other = ids.putIfAbsent(key(declared), declared);
    if (other != null) {
      throw new StartRefusedException(
          "%s and %s have the same job id '%s'; give each its own in @JobOptions",
          other.method(), declared.method(), declared.qualifiedName());
    }
    if (!declared.schedule().isShared() && !declared.catchUp().equals(JobSpec.USUAL_CATCH_UP)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "catchUp of "
                  + declared.method()
                  + " has no effect on its schedule '"
                  + declared.schedule().text()
                  + "'; it limits only the firings of a cron job");
    }
    JobCounters counter = meters.show(declared.method(), timer instanceof CodeJob);
    JobSpec spec =
        isSteered && timer.hasRecord() ? StagedFirings.withoutFirings(declared) : declared;
    realReplicas
        .get()
        .ifPresent(
            real -> {
              real.watch(declared.election());
              jobs.leaveFiringsTo(real::areAlive);
            });
    ScheduledJob job = jobs.add(spec, retryDelay, election, timer, counter::count);
    job.timeRuns(counter.lateness, counter.duration);
    counter.jobs.add(job);
    return job;
  }

  static List<String> key(JobSpec job) {
    return List.of(job.election(), job.qualifiedName());
  }

  /** See {@link JobSet#sendEventsTo}. */
  public void sendEventsTo(JobListeners listeners) {
    jobs.sendEventsTo(listeners);
  }

  /** Adds its jobs in code to the summed meters of other guards. To be called before any job. */
  public void shareMetersOf(JobGuards other) {
    meters.shareSumOf(other.meters);
  }

  /** Ends a job and frees its id. The meters stay, for a job that takes its place. */
  public void cancel(ScheduledJob job) {
    job.close();
    if (meters.remove(job)) {
      ids.remove(key(job.declared()));
    }
  }

  /** Removes the meters of a method, unless it still has a job. */
  void hide(String method) {
    meters.hide(method);
  }

  /** Returns the declarations of all jobs so far. */
  public Stream<JobSpec> declared() {
    return jobs.jobs().map(ScheduledJob::declared);
  }

  /** Returns all jobs so far. */
  public Stream<ScheduledJob> jobs() {
    return jobs.jobs();
  }

  /** See {@link JobSet#ofMethod}. */
  public Optional<ScheduledJob> ofMethod(Object method) {
    return jobs.ofMethod(method);
  }

  /** Returns the jobs, once the application has started. */
  public Stream<ScheduledJob> started() {
    return jobs.hasStarted() ? jobs.jobs() : Stream.empty();
  }

  /** Returns whether a job of this name has yet to join its lock. It takes no lock. */
  public boolean expects(String name) {
    return jobs.expects(name);
  }

  /** Returns the methods that are overdue or cannot run (rule J12). */
  public List<String> overdue() {
    return jobs.jobs()
        .filter(job -> job.problem().isPresent())
        .map(job -> job.declared().method())
        .distinct()
        .sorted()
        .toList();
  }

  /** See {@link JobSet#start}. */
  public void start() {
    jobs.start();
  }

  /** Ends all jobs. The thread ends when the last cron run has held the lease for long enough. */
  @Override
  public void close() {
    jobs.jobs().forEach(this::cancel);
  }
}

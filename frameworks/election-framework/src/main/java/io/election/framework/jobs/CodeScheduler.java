package io.election.framework.jobs;

import io.election.api.Election;
import io.election.api.LeaderScheduler;
import io.election.framework.internal.WeakValues;
import io.election.tasks.internal.JobPlatform;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.internal.JobThreads;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LeaderScheduler} of all frameworks. It declares each job to the {@link JobGuards},
 * like an annotated one. Safe for use by any thread.
 */
public final class CodeScheduler implements LeaderScheduler {

  /**
   * An election that has had a job.
   *
   * @param rejoin enters it again if the application has left it
   */
  public record Entered(Election election, JobTimer.@Nullable Marks marks, Runnable rejoin) {}

  final JobGuards guards;
  final SchedulerHost host;
  final JobPlatform platform = new JobThreads(System::nanoTime);
  final JobDispatcher dispatcher;
  final CancelledJobs cancelled;

  /** The ids that run without a record. A run may outlast its job, and meet the next of that id. */
  final Set<String> unrecordedRuns = ConcurrentHashMap.newKeySet();

  private final Function<String, Entered> entering;
  private final Consumer<JobSpec> check;
  private final WeakValues<Entered> elections = new WeakValues<>();
  private final Map<String, CodeJob> jobs = new ConcurrentHashMap<>();
  private final AtomicBoolean hasHadJob = new AtomicBoolean();
  private final AtomicBoolean hasLookedAtExit = new AtomicBoolean();
  private volatile boolean hasStarted;
  private volatile boolean hasStopped;

  /**
   * Makes a scheduler that only collects jobs until {@link #start}.
   *
   * @param check throws a {@code StartRefusedException} for a job that its name does not allow
   */
  public CodeScheduler(
      JobGuards guards,
      SchedulerHost host,
      Function<String, Entered> entering,
      Function<Election, Optional<JobRecords>> records,
      Consumer<JobSpec> check) {
    this.check = check;
    this.guards = guards;
    this.host = host;
    this.entering = entering;
    this.dispatcher = new JobDispatcher(platform, host::submit);
    this.cancelled = new CancelledJobs(dispatcher, records);
  }

  @Override
  public LeaderScheduler.Builder job(String id) {
    return new CodeJobBuilder(id, this);
  }

  /** Returns false if the id is taken. */
  boolean add(String id, CodeJob job) {
    check.accept(job.spec());
    if (jobs.putIfAbsent(id, job) != null) {
      return false;
    }
    if (!hasHadJob.getAndSet(true)) {
      host.whyOff()
          .ifPresent(
              cause ->
                  platform.log(
                      Level.WARNING,
                      "the jobs of LeaderScheduler do not run on this replica: " + cause,
                      null));
    }
    try {
      if (hasStarted && !hasStopped) {
        job.start();
      }
      return true;
    } catch (RuntimeException refused) {
      cancel(id);
      throw refused;
    }
  }

  Entered enter(String name) {
    Entered known =
        elections.get(name, () -> new WeakValues.Made<>(entering.apply(name), () -> {}));
    known.rejoin().run();
    return known;
  }

  @Override
  public boolean cancel(String id) {
    CodeJob job = jobs.get(id);
    if (job == null) {
      return false;
    }
    // The id stays taken until its meters are gone.
    job.cancel();
    return jobs.remove(id, job);
  }

  @Override
  public Set<String> ids() {
    return Set.copyOf(jobs.keySet());
  }

  /** Returns the declarations of its jobs. */
  public Stream<JobSpec> declared() {
    return jobs.values().stream().map(CodeJob::spec);
  }

  /** Returns whether it has collected a job of such an election, and has not started. */
  public boolean expects(Predicate<String> election) {
    return !hasStarted && jobs.values().stream().map(CodeJob::election).anyMatch(election);
  }

  /** To be called when the application has started, unless scheduling is off. */
  public void start() {
    hasStarted = true;
    jobs.values().forEach(CodeJob::start);
  }

  /** To be called when a stop begins, before beans cancel their jobs. */
  public void warnOfUnaskedExit() {
    if (hasStarted
        && !jobs.isEmpty()
        && !hasLookedAtExit.getAndSet(true)
        && JvmExit.isForLackOfThreads()) {
      platform.log(
          Level.WARNING,
          "the jobs of LeaderScheduler end, since the JVM has only daemon threads left and exits; "
              + host.howToKeepAlive(),
          null);
    }
  }

  /** Ends all timers, and leaves the records to the other replicas. */
  public void stop() {
    hasStopped = true;
    jobs.values().forEach(CodeJob::close);
    cancelled.close();
  }
}

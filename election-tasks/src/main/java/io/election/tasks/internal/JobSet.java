package io.election.tasks.internal;

import io.election.api.Election;
import io.election.api.JobRunEvent;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.thread.internal.BargingMonitor;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSettings;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled jobs of one application. Each looks at its election when leadership changes, when
 * its hold on drains ends, and once a second. Among more than 1,000 jobs, one that follows its
 * record looks less often. That takes one thread, which exists only while there is a job: the
 * application's scheduler may be busy. Safe for use by any thread.
 */
public final class JobSet {

  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MANY_JOBS = 1_000;

  /** The regular looks of many jobs in one second. They only make up for a late event. */
  private static final int LOOKS_OF_MANY = 200;

  /** Holds that end within this time share one turn of the loop. */
  private static final long PRECISION_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  final JobPlatform platform;
  final JobSettings settings;
  final ProblemLines problems;
  final Function<Election, Optional<JobRecords>> records;
  final Supplier<Optional<FenceStore>> fences;

  /** See {@link #leaveFiringsTo}. */
  volatile Supplier<CompletableFuture<Boolean>> hasOtherRunner =
      () -> CompletableFuture.completedFuture(false);

  private final BargingMonitor monitor = new BargingMonitor();

  private final Runnable wake;
  private final long startNanos;
  private final Queue<ScheduledJob> jobs = new ConcurrentLinkedQueue<>();

  /** In nanoseconds since the set was made. */
  private final TimeQueue<ScheduledJob> looks = new TimeQueue<>();

  /** By the declared election, the open jobs whose record no driver reads yet. */
  private final Map<String, Set<ScheduledJob>> expected = new ConcurrentHashMap<>();

  /** The schedules of each method. Guarded by the monitor. */
  private final Map<Object, List<ScheduledJob>> byMethod = new HashMap<>();

  private final AtomicBoolean hasReportedNoStore = new AtomicBoolean();
  private volatile boolean hasStarted;
  private volatile @Nullable JobListeners listeners;

  /** Used by the loop alone. It stays set if the look at this job fails. */
  private @Nullable ScheduledJob inHand;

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
    this.problems = new ProblemLines(platform);
    this.records = records;
    this.fences = fences;
    this.startNanos = platform.nanos();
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
    KeyedNames.requireNoKey(spec.election(), "the election of a job");
    ScheduledJob job;
    try (var _ = monitor.enter()) {
      List<ScheduledJob> siblings =
          byMethod.computeIfAbsent(timer.method(), method -> new ArrayList<>());
      ScheduledJob sibling = siblings.isEmpty() ? null : siblings.get(0);
      job = new ScheduledJob(this, spec, retryDelay, election, timer, listener, sibling);
      siblings.add(job);
      expect(job, true);
      jobs.add(job);
    }
    if (hasStarted) {
      job.watch();
    }
    lookIn(job, 0);
    return job;
  }

  /**
   * X9: skips the firings of a test or of dev mode while real replicas run them. A run that an
   * operator requests is no such firing.
   *
   * @param areAlive must not block; a claim waits for its answer
   */
  public void leaveFiringsTo(Supplier<CompletableFuture<Boolean>> areAlive) {
    hasOtherRunner = areAlive;
  }

  /** Sets who hears of the runs of its jobs. */
  public void sendEventsTo(@Nullable JobListeners audience) {
    listeners = audience;
  }

  void send(JobRunEvent event) {
    JobListeners present = listeners;
    if (present != null) {
      present.send(event);
    }
  }

  /** Returns the jobs that are not closed. */
  public Stream<ScheduledJob> jobs() {
    return jobs.stream().filter(job -> !job.isClosed());
  }

  /** Returns a schedule that is not closed, by its {@link JobTimer#method}. */
  public Optional<ScheduledJob> ofMethod(Object method) {
    try (var _ = monitor.enter()) {
      return byMethod.getOrDefault(method, List.of()).stream()
          .filter(job -> !job.isClosed())
          .findFirst();
    }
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

  /** Returns whether a job of this name has yet to join its lock. It takes no lock. */
  public boolean expects(String name) {
    return expected.containsKey(name);
  }

  void expect(ScheduledJob job, boolean isExpected) {
    expected.compute(
        job.declared().election(),
        (name, known) -> {
          Set<ScheduledJob> all = known == null ? new HashSet<>() : known;
          if (isExpected) {
            all.add(job);
          } else {
            all.remove(job);
          }
          return all.isEmpty() ? null : all;
        });
  }

  private long now() {
    return platform.nanos() - startNanos;
  }

  /** Has a job look at its election after this time at the latest. */
  void lookIn(ScheduledJob job, long nanos) {
    long time = now() + nanos;
    if (looks.plan(job, nanos == 0 ? time : (time / PRECISION_NANOS + 1) * PRECISION_NANOS)) {
      wake.run();
    }
  }

  private long look() {
    problems.report();
    Optional.ofNullable(listeners).ifPresent(JobListeners::watch);
    long now = now();
    inHand = inHand == null ? looks.takeDue(now) : inHand;
    for (; inHand != null; inHand = looks.takeDue(now)) {
      ScheduledJob job = inHand;
      boolean isUrgent = true;
      try {
        isUrgent = job.look();
        if (job.isClosed() && !job.holdsDrains()) {
          remove(job);
          continue;
        }
      } catch (RuntimeException failure) {
        platform.log(
            Level.ERROR, "a scheduled job could not be checked against its election", failure);
      }
      looks.plan(job, (now / LOOK_NANOS + (isUrgent ? 1 : turns())) * LOOK_NANOS);
    }
    long next = looks.nextTime();
    return next == Long.MAX_VALUE
        ? JobPlatform.UNTIL_WOKEN
        : Math.max(0, Math.min(next - now(), LOOK_NANOS));
  }

  private int turns() {
    try (var _ = monitor.enter()) {
      return byMethod.size() <= MANY_JOBS ? 1 : byMethod.size() / LOOKS_OF_MANY;
    }
  }

  private void remove(ScheduledJob job) {
    try (var _ = monitor.enter()) {
      looks.cancel(job);
      if (!jobs.remove(job)) {
        return;
      }
      job.leaveSiblings();
      Objects.requireNonNull(byMethod.get(job.method)).remove(job);
      byMethod.remove(job.method, List.of());
    }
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

  void reportNoStore(Level level, String effect) {
    if (!hasReportedNoStore.getAndSet(true)) {
      platform.log(level, "scheduled jobs have no job store, so " + effect, null);
    }
  }
}

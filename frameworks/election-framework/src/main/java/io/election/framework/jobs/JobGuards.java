package io.election.framework.jobs;

import io.election.api.DurationFormat;
import io.election.api.Election;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.member.keys.Settings;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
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

  private static final long LOOK_MILLIS = 1_000;

  private final Duration maxClockSkew;
  private final BiConsumer<String, LongSupplier> showMissed;

  /** A method may have several schedules or overloads, and has one counter. */
  private final Map<String, List<CronGuard>> cronGuards = new ConcurrentHashMap<>();

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("election-jobs"));

  // Guarded by this.
  private final List<Runnable> waitingForStart = new ArrayList<>();
  private final List<Registration> subscriptions = new ArrayList<>();
  private boolean hasStarted;

  /**
   * Makes guards that do not look at their elections before {@link #start}.
   *
   * @param showMissed gets each method that has a cron job, and the count of its missed firings
   */
  public JobGuards(Settings settings, BiConsumer<String, LongSupplier> showMissed) {
    this.maxClockSkew = settings.value("election.schedule.max-clock-skew", DurationFormat::parse);
    this.showMissed = showMissed;
  }

  /**
   * Guards a job that is due at times of day.
   *
   * @param method names the job in the log
   * @param election is not asked before {@link #start} or the first firing
   * @param nextFiring returns when the job is due next, or null; it must not block
   */
  public CronGuard cron(
      String method, Supplier<Election> election, Supplier<@Nullable Instant> nextFiring) {
    CronGuard guard = new CronGuard(method, maxClockSkew, election, nextFiring, timer);
    List<CronGuard> ofMethod =
        cronGuards.computeIfAbsent(method, first -> new CopyOnWriteArrayList<>());
    if (ofMethod.isEmpty()) {
      showMissed.accept(method, () -> ofMethod.stream().mapToLong(CronGuard::missed).sum());
    }
    ofMethod.add(guard);
    watch(election, guard::look);
    return guard;
  }

  /**
   * Guards a job that fires at the start and then at an interval.
   *
   * @param mayOverlap whether the scheduler begins a run while an earlier one goes on
   * @param election is not asked before {@link #start} or the first firing
   * @param catchUp is called while the skipped first firing is owed and this replica leads. It must
   *     not block: it hands a run to the scheduler, which asks {@link IntervalGuard#beginCatchUp}
   */
  public IntervalGuard interval(boolean mayOverlap, Supplier<Election> election, Runnable catchUp) {
    IntervalGuard guard = new IntervalGuard(mayOverlap, election, catchUp);
    watch(election, guard::look);
    return guard;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A look logs its own failure.
  private synchronized void watch(Supplier<Election> election, Runnable look) {
    if (!hasStarted) {
      waitingForStart.add(() -> watch(election, look));
    } else if (!timer.isShutdown()) {
      timer.scheduleWithFixedDelay(
          () -> lookOnce(look), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
      subscriptions.add(election.get().subscribe(event -> lookOnce(look)));
    }
  }

  private void lookOnce(Runnable look) {
    try {
      if (!timer.isShutdown()) {
        look.run();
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
    subscriptions.forEach(Registration::close);
    subscriptions.clear();
  }
}

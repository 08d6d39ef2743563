package io.election.test;

import io.election.api.JobRunEvent;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.Registration;
import io.election.api.internal.TestKit;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A scheduler whose jobs run only when a test fires them.
 *
 * <pre>{@code
 * FakeScheduler scheduler = new FakeScheduler();
 * scheduler.job("report-acme").cron("0 0 5 * * *").schedule(() -> {});
 * scheduler.fire("report-acme", midnight);
 * }</pre>
 *
 * <p>As a bean, it also takes over all scheduled {@code @LeaderOnly} methods. No timer, retry or
 * new leadership then runs a job. A fired job runs as in production: only on the leader, on the
 * framework's thread, and with its lock and its fence. Its record is kept in memory, so {@code
 * ElectionAdmin} can show, pause and run it.
 *
 * <p>Without a container, a job runs on the test's thread, and its schedule and options have no
 * effect. Safe for use by any thread, but one job must not be fired by two at once.
 */
public class FakeScheduler implements LeaderScheduler, TestKit.Scheduler {

  private record Application(LeaderScheduler scheduler, Predicate<LeaderCall> fire) {}

  private final RunListeners runListeners = new RunListeners();

  // Guarded by this.
  private final Map<String, FakeJob> jobs = new LinkedHashMap<>();
  private @Nullable Application application;

  /**
   * Runs the first attempt of a job's firing; see {@link #fire(FakeRun)}.
   *
   * @param due any time, also one that was fired before
   */
  public boolean fire(String job, Instant due) {
    return fire(new FakeRun(job, due));
  }

  /**
   * Runs a job, and returns when the run has ended and the listeners have handled its {@link
   * JobRunEvent}. An exception of the job is passed on. {@link FakeRun#loseLease} during the run
   * abandons it, so that its fence refuses the commit, and {@link FakeRun#timeOut} also interrupts
   * it.
   *
   * @param run names the job by its id, or a method like {@code Billing#sendInvoices}. In an
   *     application, the token is that of the election
   * @return false if this replica does not lead, the job's lock is busy, or the job is paused
   * @throws IllegalArgumentException if there is no such job
   * @throws IllegalStateException if the framework cannot fire the job
   */
  public boolean fire(FakeRun run) {
    String id = run.job().orElseThrow();
    Application steered;
    FakeJob job;
    synchronized (this) {
      steered = application;
      job = jobs.get(id);
    }
    if (steered != null) {
      return steered.fire().test(run);
    } else if (job == null) {
      throw new IllegalArgumentException("no job is named '" + id + "'; the jobs are " + ids());
    }
    runListeners.run(run, job.task(), () -> {});
    return true;
  }

  /**
   * Tells a listener of each run, as {@link io.election.api.Elections#subscribeToJobs} does. No
   * failure is retried, so {@link io.election.api.JobFailed#willRetry} is false.
   *
   * @since 3.0
   */
  public Registration subscribeToJobs(Consumer<? super JobRunEvent> listener) {
    return runListeners.subscribe(listener);
  }

  /**
   * Sends an event that a test cannot cause otherwise, such as a miss, and returns when the
   * listeners have handled it. In an application, its Spring listeners or CDI observers hear it
   * too.
   *
   * @since 3.0
   */
  public void send(JobRunEvent event) {
    runListeners.send(event);
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public void shareEventsWith(
      Function<Consumer<JobRunEvent>, Registration> subscribe, Consumer<JobRunEvent> send) {
    runListeners.join(subscribe, send);
  }

  @Override
  public LeaderScheduler.Builder job(String id) {
    Application steered = application();
    return steered != null ? steered.scheduler().job(id) : new FakeJob(id, this::add);
  }

  private void add(FakeJob job) {
    Application steered;
    synchronized (this) {
      steered = application;
      if (steered == null && jobs.putIfAbsent(job.id, job) != null) {
        throw job.refusal("its id is taken; cancel that job first, or choose another id");
      }
    }
    if (steered != null) {
      job.scheduleIn(steered.scheduler());
    }
  }

  @Override
  public boolean cancel(String id) {
    Application steered;
    synchronized (this) {
      steered = application;
      if (steered == null) {
        return jobs.remove(id) != null;
      }
    }
    return steered.scheduler().cancel(id);
  }

  @Override
  public synchronized Set<String> ids() {
    return application != null ? application.scheduler().ids() : Set.copyOf(jobs.keySet());
  }

  private synchronized @Nullable Application application() {
    return application;
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public synchronized void steer(LeaderScheduler scheduler, Predicate<LeaderCall> fire) {
    // A child context has a scheduler of its own, and shares the guards of its parent.
    if (application == null) {
      application = new Application(scheduler, fire);
      jobs.values().forEach(job -> job.scheduleIn(scheduler));
      jobs.clear();
    }
  }
}

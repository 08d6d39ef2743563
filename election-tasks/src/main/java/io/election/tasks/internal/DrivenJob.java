package io.election.tasks.internal;

import io.election.api.lease.JobRecord;
import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobRequest;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.JobTime;
import io.election.tasks.schedule.RecordedJob;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives a {@link RecordedJob} its time and its token, and carries out its events. Only {@link
 * #await} blocks. Safe for use by any thread.
 */
public final class DrivenJob {

  /** A scheduler may drop a task in silence, so a demand that has no effect is repeated. */
  private static final long DEMAND_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The framework's side of a job. No method may block. */
  @FunctionalInterface
  public interface Host {

    /** See {@link RecordedJob#observe}. */
    long token();

    /** Makes drains wait until the result is completed. */
    default CompletableFuture<Void> holdDrains() {
      return new CompletableFuture<>();
    }

    /** Fires the job soon, on one of its usual threads. */
    default void demandFiring() {}

    /** Hears each event before it is carried out. */
    default void hear(JobEvent event) {}

    /** Hears that a run has thrown. */
    default void runFailed() {}
  }

  /** The election whose marks count; empty if there is none. */
  final String election;

  private final JobDriver driver;
  private final Host host;
  private final JobLog log;
  private final Map<JobRequest, CompletableFuture<Optional<ClaimedRun>>> answers =
      new ConcurrentHashMap<>();
  private final Set<ClaimedRun> runs = ConcurrentHashMap.newKeySet();
  private volatile boolean isRetired;
  private volatile boolean hasWarnedOfLeader;
  private volatile Optional<String> problem = Optional.empty();

  // Guarded by this.
  private final RecordedJob rules;
  private @Nullable CompletableFuture<Void> drainHold;
  private Instant fired = Instant.MIN;
  private @Nullable Long demandedNanos;

  DrivenJob(JobDriver driver, JobSpec spec, String election, Host host) {
    this.driver = driver;
    this.election = election;
    this.host = host;
    this.log = new JobLog(spec.id());
    this.rules = new RecordedJob(spec, driver.runner, driver.now());
  }

  /** Returns the id of the record. */
  public String id() {
    return log.id();
  }

  /** Returns why the job does not run (rule J12). */
  public Optional<String> problem() {
    return problem;
  }

  /** See {@link RecordedJob#record}. */
  public synchronized Optional<JobRecord> record() {
    return rules.record();
  }

  /** See {@link RecordedJob#hasExpired}. */
  public synchronized boolean hasExpired(JobRecord.Run run) {
    return rules.hasExpired(run);
  }

  /** See {@link RecordedJob#owedDue}. */
  public Optional<Instant> owedDue() {
    return ask(RecordedJob::owedDue);
  }

  /** See {@link RecordedJob#admits}. */
  public boolean admits(JobRequest request) {
    return ask(
        (job, now) -> {
          boolean isAdmitted = job.admits(request, now);
          fired = request.due().orElse(fired);
          if (isAdmitted) {
            demandedNanos = now.nanos();
          }
          return isAdmitted;
        });
  }

  /**
   * Claims a firing. The result may complete on the driver's thread, which must not run the job.
   */
  public CompletableFuture<Optional<ClaimedRun>> claim(JobRequest request) {
    CompletableFuture<Optional<ClaimedRun>> answer = new CompletableFuture<>();
    answers.put(request, answer);
    tell(
        (job, now) -> {
          if (drainHold == null) {
            drainHold = host.holdDrains();
            // Again after the hold, so that no hand-over slips in between.
            job.observe(token(), now);
          }
          demandedNanos = null;
          job.request(request, now);
        });
    if (!answer.isDone()) {
      driver.look();
    }
    return answer;
  }

  /**
   * Waits for the answer to a claim. An interrupt takes the claim back, unless its run has begun.
   */
  public <T> T await(CompletableFuture<T> answer) {
    try {
      answer.get();
    } catch (InterruptedException interrupted) {
      tell((job, now) -> job.refuse());
      Thread.currentThread().interrupt();
    } catch (ExecutionException failure) {
      // The join throws it.
    }
    return answer.join();
  }

  /** See {@link RecordedJob#skip}. */
  public void skip(Instant due) {
    // A retry or a requested run stays owed, so the next demand keeps its distance.
    tell((job, now) -> job.skip(due, now));
    driver.wake();
  }

  /** Claims no further firing. The driver forgets the job when its runs are recorded. */
  public void retire() {
    isRetired = true;
    driver.wake();
  }

  /** Returns whether it is retired, and at most a write is left. */
  boolean hasEnded() {
    return isRetired && !ask((job, now) -> job.holdsDrains());
  }

  boolean isOver() {
    return isRetired && !ask((job, now) -> job.isBusy());
  }

  void end(ClaimedRun run, @Nullable String error) {
    runs.remove(run);
    if (error != null) {
      host.runFailed();
    }
    tell((job, now) -> job.end(run.started(), error, now));
    driver.wake();
  }

  /** Fires the job if it is owed, and logs a change of its problem. */
  void check() {
    if (ask(this::beginsDemand)) {
      host.demandFiring();
    }
    if (!hasWarnedOfLeader && !isRetired && !election.isEmpty() && ask(RecordedJob::lacksLeader)) {
      hasWarnedOfLeader = true;
      log.warn(
          "does not run until a replica that has it leads "
              + election
              + "; if another service or role uses that election, give each its own name");
    }
    Optional<String> found = isRetired ? problem : ask(RecordedJob::problem);
    if (!found.equals(problem)) {
      problem = found;
      found.ifPresentOrElse(log::warn, () -> log.info("is on schedule again"));
    }
  }

  private boolean beginsDemand(RecordedJob job, JobTime now) {
    if (!job.wantsFiring(fired, now)) {
      demandedNanos = null;
      return false;
    } else if (demandedNanos != null && now.nanos() - demandedNanos < DEMAND_NANOS) {
      return false;
    }
    demandedNanos = now.nanos();
    return true;
  }

  private long token() {
    return isRetired ? CronJob.NO_TOKEN : host.token();
  }

  void tell(BiConsumer<RecordedJob, JobTime> input) {
    ask(
        (job, now) -> {
          input.accept(job, now);
          return true;
        });
  }

  <T> T ask(BiFunction<RecordedJob, JobTime, T> input) {
    T result;
    List<JobEvent> events;
    CompletableFuture<Void> ended = null;
    synchronized (this) {
      long token = token();
      JobTime now = driver.now();
      rules.observe(token, now);
      result = input.apply(rules, now);
      events = rules.events();
      if (!rules.holdsDrains()) {
        ended = drainHold;
        drainHold = null;
      }
    }
    events.forEach(this::carryOut);
    if (ended != null) {
      ended.complete(null);
    }
    return result;
  }

  private void carryOut(JobEvent event) {
    log.write(event);
    host.hear(event);
    if (event instanceof JobEvent.Started started) {
      ClaimedRun run = new ClaimedRun(this, started, driver.clock);
      runs.add(run);
      Objects.requireNonNull(answers.remove(started.request())).complete(Optional.of(run));
    } else if (event instanceof JobEvent.Refused refused) {
      Objects.requireNonNull(answers.remove(refused.request())).complete(Optional.empty());
    } else if (event instanceof JobEvent.Lost lost && lost.isByOperator()) {
      runs.stream()
          .filter(run -> run.started().lease() == lost.lease())
          .forEach(ClaimedRun::abandon);
    }
  }
}

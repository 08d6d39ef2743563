package io.election.tasks.internal;

import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.KeyedNames;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSettings;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Claims single firings without an election, as {@link io.election.api.Elections#runOnce} does. */
public final class SingleFiring implements JobTimer {

  private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");

  private final String owner;

  private SingleFiring(String owner) {
    this.owner = owner;
  }

  @Override
  public String owner(JobSpec job) {
    return owner;
  }

  @Override
  public @Nullable Instant nextFiring() {
    return null;
  }

  @Override
  public void demandFiring() {}

  /** Returns a job without an election, for one firing. It has to be closed. */
  public static ScheduledJob open(
      JobDriver driver, String id, Consumer<JobEvent> listener, String owner) {
    return open(driver, id, listener, owner, driver.listeners);
  }

  private static ScheduledJob open(
      JobDriver driver,
      String id,
      Consumer<JobEvent> listener,
      String owner,
      @Nullable JobListeners audience) {
    JobSet alone =
        new JobSet(
            driver.platform,
            new JobSettings(Duration.ZERO, Duration.ZERO, false),
            election -> Optional.empty(),
            Optional::empty);
    alone.sendEventsTo(audience);
    JobSpec spec =
        new JobSpec(id, "", id, "", JobSchedule.Stated.RUN_ONCE, JobSpec.ALWAYS, 0, false, false);
    ScheduledJob job =
        new ScheduledJob(alone, spec, Duration.ZERO, null, new SingleFiring(owner), listener, null);
    job.connect(driver, "");
    return job;
  }

  /** Returns the failure of a call in an application without a job store. */
  public static IllegalStateException noStore() {
    return new IllegalStateException(
        "runOnce needs a job store; use the engine jdbc, etcd or kubernetes, or set election.schedule.store=jdbc");
  }

  /**
   * J27: claims a firing without running anything, and returns false if another replica has it.
   *
   * @param won hears the due time of the claim before its own, or the epoch if there is none
   * @param noStore hears why the store does not exist; the result is then true
   * @throws NotLeaderException if no claim of that firing or a later one is known to be stored
   */
  public static boolean claim(
      JobDriver driver, String id, Instant due, Consumer<Instant> won, Consumer<String> noStore) {
    // Such a claim is no run, so no listener hears of it.
    ScheduledJob job = open(driver, id, event -> {}, "", null);
    try (job) {
      GuardedCall call = job.fire(due, null).flatMap(firing -> firing.awaitClaim(id)).orElse(null);
      if (call != null) {
        call.end();
        won.accept(call.previousDue().orElse(Instant.EPOCH));
        return true;
      }
      Optional<String> refusal = job.ask(JobMachine::refusal);
      refusal.ifPresent(noStore);
      job.tell(JobMachine::report);
      if (refusal.isPresent() || job.record().filter(found -> covers(found, due)).isPresent()) {
        return refusal.isPresent();
      }
      boolean stops = driver.isStopping() || Thread.currentThread().isInterrupted();
      throw new NotLeaderException(
          id
              + ", but could not claim the firing of "
              + due
              + ": "
              + (stops ? "this replica is stopping" : "the job store fails"),
          null,
          stops ? Reason.STOPPING : Reason.OUTAGE);
    } finally {
      driver.awaitRecorded(job);
    }
  }

  /** J27: returns whether the store shows a claim of that firing or a later one. */
  public static boolean isClaimed(JobDriver driver, String id, Instant due) {
    try {
      return driver.store().read(List.of(id)).get(id) instanceof JobStore.Found found
          && covers(found.record(), due);
    } catch (LeaseException _) {
      // The caller then warns that its call may be lost.
      return false;
    }
  }

  private static boolean covers(JobRecord record, Instant due) {
    JobRecord.Claim claim = record.claim();
    return claim != null && !claim.due().isBefore(due);
  }

  /** Claims the firing, runs it on the calling thread, and returns whether it ran. */
  public static boolean run(JobDriver driver, String id, Instant due, Runnable task) {
    Objects.requireNonNull(task, "task");
    if (id.isBlank() || due.isBefore(Instant.EPOCH) || !due.isBefore(YEAR_10000)) {
      throw new IllegalArgumentException(
          "runOnce needs an id that is not blank, and a due time from 1970 to 9999");
    }
    KeyedNames.requireNoKey(id, "a job");
    ScheduledJob job = open(driver, id, event -> {}, task.getClass().getName());
    try (job) {
      GuardedCall call = job.fire(due, null).flatMap(firing -> firing.awaitClaim(id)).orElse(null);
      if (call != null) {
        return call.execute(GuardedCall.Work.of(task));
      }
      Optional<String> refusal = job.ask(JobMachine::refusal);
      if (refusal.isPresent()) {
        throw new IllegalStateException("runOnce needs a job store: " + refusal.get());
      }
      job.tell(JobMachine::report);
      if (driver.isStopping() || Thread.currentThread().isInterrupted()) {
        driver.platform.log(
            Level.WARNING,
            "job "
                + id
                + " leaves its firing of "
                + due
                + " to other replicas, because of a stop or an interrupt",
            null);
      }
      return false;
    } finally {
      driver.awaitRecorded(job);
    }
  }
}

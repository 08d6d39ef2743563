package io.election.framework.jobs;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.tasks.LeaderCalls;
import io.election.tasks.internal.DrivenJob;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSchedule;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Connects one job to the driver of one start, and keeps an unmarked successor waiting (rule J14).
 */
final class JobBinding implements DrivenJob.Host {

  final JobDriver driver;
  final String electionName;

  private final JobDeclaration declaration;
  private final Election election;
  private final Duration skew;
  private final Runnable demand;
  private final JobCounters counters;

  /** The drain holds that only wait for the clock skew. */
  private final Set<CompletableFuture<Void>> skewHolds = ConcurrentHashMap.newKeySet();

  private volatile long reservedUntilNanos = System.nanoTime();
  private volatile long reservedToken = CronJob.NO_TOKEN;
  private volatile boolean isReserved;
  private volatile boolean isStopping;

  JobBinding(
      JobRecords records,
      JobDeclaration declaration,
      Election election,
      Duration maxClockSkew,
      Runnable demand,
      JobCounters counters) {
    this.driver = records.driver().orElseThrow();
    this.electionName =
        declaration.election().isEmpty() ? records.defaultElection() : declaration.election();
    this.declaration = declaration;
    this.election = election;
    JobSchedule schedule = declaration.schedule();
    this.skew =
        schedule instanceof JobSchedule.Cron || schedule instanceof JobSchedule.Stated
            ? maxClockSkew
            : Duration.ZERO;
    this.demand = demand;
    this.counters = counters;
  }

  DrivenJob drive(boolean firesOnDemand) {
    driver.onStop(
        () -> {
          isStopping = true;
          endSkewHolds();
        });
    return driver.add(declaration.toSpec(electionName, firesOnDemand), electionName, this);
  }

  @Override
  public long token() {
    long token = election.leadership().map(Leadership::term).orElse(CronJob.NO_TOKEN);
    if (token != CronJob.NO_TOKEN && token != reservedToken) {
      // This grant has replaced the predecessor's reservation.
      reservedToken = token;
      isReserved = driver.reserve(electionName, skew);
    }
    return token;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // None of the actions can fail.
  public CompletableFuture<Void> holdDrains() {
    CompletableFuture<Void> hold =
        Objects.requireNonNull(LeaderCalls.of(election))
            .begin(
                "the run of "
                    + declaration.method()
                    + (skew.isZero()
                        ? ""
                        : ", or election.schedule.max-clock-skew after its start"));
    CompletableFuture<Void> recorded = new CompletableFuture<>();
    recorded.thenRun(
        () -> {
          skewHolds.add(hold);
          hold.completeOnTimeout(null, reservedUntilNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
              .thenRun(() -> skewHolds.removeIf(CompletableFuture::isDone));
          endSkewHolds();
        });
    return recorded;
  }

  /** A transfer needs the lease's reservation for its target, so only a stop skips the wait. */
  private void endSkewHolds() {
    if (isStopping && isReserved) {
      skewHolds.forEach(hold -> hold.complete(null));
    }
  }

  @Override
  public void demandFiring() {
    demand.run();
  }

  @Override
  public void hear(JobEvent event) {
    counters.count(event);
    if (event instanceof JobEvent.Started) {
      reservedUntilNanos = System.nanoTime() + skew.toNanos();
      isReserved = driver.reserve(electionName, skew);
    }
  }

  @Override
  public void runFailed() {
    counters.failed.incrementAndGet();
  }
}

package io.election.simulator.jobs;

import io.election.tasks.internal.Firing;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.RepeatedFiring;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.SingleFiring;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSchedule;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The framework's side of one job: its timer, and the hop to the thread that claims and runs it.
 */
final class SimulatedTimer implements JobTimer {

  final JobPlan plan;

  /** Null for {@code runOnce}, which has a job for each firing. */
  final ScheduledJob job;

  /** Spring's timer does not fire while a run that it has begun goes on. */
  boolean isStuck;

  /** The timer of a job in code tells that its firing waits for a thread. */
  boolean showsQueue;

  private final JobReplica replica;
  private final SimulatedProcess process;
  private final JobLedger ledger;
  private long due;
  private boolean isDemanded;
  private boolean isQueued;
  private JobEvent.Started started;

  SimulatedTimer(JobReplica replica, JobPlan plan) {
    this.replica = replica;
    this.process = replica.process;
    this.plan = plan;
    ledger = replica.world.ledger(plan.ledger());
    replica.world.store.owners.putIfAbsent(plan.id(), ledger);
    replica.world.store.owners.put(plan.spec().idIn(replica.enters.name), ledger);
    boolean isNamed = replica.isOnDemand() || !replica.enters.equals(replica.world.shop);
    job =
        plan.isRunOnce()
            ? null
            : replica.jobs.add(
                plan.declaredAt(process.wall()).in(isNamed ? replica.enters.name : ""),
                plan.retryDelay(),
                () -> replica.election,
                this,
                this::hear);
    if (job != null) {
      // Without a record, the job keeps this id.
      replica.world.store.owners.putIfAbsent(job.id(), ledger);
    }
    JobSchedule schedule = plan.spec().schedule();
    arm(
        schedule.countsFromStart()
            ? process.millis() + schedule.warmUp().toMillis()
            : next(process.millis()));
  }

  private long next(long after) {
    Instant next = plan.spec().schedule().after(Instant.ofEpochMilli(after));
    return next == null ? JobPlan.after(after, plan.period()) : next.toEpochMilli();
  }

  /** Like Spring's, the timer counts on the monotonic clock from one firing to the next. */
  private void arm(long time) {
    due = time;
    process.later(
        time - process.millis(),
        () -> {
          isQueued = true;
          replica.execute(this::fire);
        });
  }

  @Override
  public boolean hasFiringQueued() {
    return showsQueue && isQueued;
  }

  private void fire(Runnable free) {
    isQueued = false;
    if (isStuck) {
      free.run();
      return;
    }
    Instant fired =
        plan.spec().schedule().countsFromStart() ? process.wall() : Instant.ofEpochMilli(due);
    arm(next(Math.max(process.millis(), fired.toEpochMilli())));
    if (job != null) {
      carryOut(job.fire(fired, null), free);
    } else {
      ScheduledJob once = SingleFiring.open(replica.driver, plan.id(), this::hear, "");
      carryOut(
          once.fire(fired, null),
          () -> {
            once.close();
            free.run();
          });
    }
  }

  /** Fires for a time that the schedule need not have. */
  void fireFor(long time) {
    replica.execute(free -> carryOut(job.fire(Instant.ofEpochMilli(time), null), free));
  }

  @Override
  public Instant nextFiring() {
    return Instant.ofEpochMilli(due);
  }

  @Override
  public String bean() {
    return "eu";
  }

  @Override
  public Object method() {
    return plan.spec().method();
  }

  @Override
  public void demandFiring() {
    if (!isDemanded) {
      isDemanded = true;
      replica.execute(
          free -> {
            isDemanded = false;
            carryOut(job.fireOnDemand(), free);
          });
    }
  }

  private void carryOut(Optional<Firing> firing, Runnable free) {
    firing.ifPresentOrElse(
        passed -> process.later(replica.world.random.nextLong(2, 100), () -> claim(passed, free)),
        thenFurtherCalls(Optional.empty(), free));
  }

  /** Returns what the scheduler does after the first call of a firing. */
  private Runnable thenFurtherCalls(Optional<GuardedCall> first, Runnable free) {
    // Under a lock, they are calls like any other.
    int further = replica.isOnDemand() ? 0 : replica.world.tenants - 1;
    RepeatedFiring calls = new RepeatedFiring();
    boolean hasRun = calls.first(first).filter(GuardedCall::leads).isPresent();
    return () -> callAgain(calls, hasRun, further, free);
  }

  private void callAgain(RepeatedFiring calls, boolean hasRun, int left, Runnable free) {
    if (left == 0) {
      free.run();
      return;
    }
    int reports = ledger.reports.size();
    boolean leads = replica.election.isLeader();
    Optional<GuardedCall> call = calls.further(job, plan.ledger());
    boolean isReported =
        ledger.reports.stream().skip(reports).anyMatch(JobEvent.Missed.class::isInstance);
    replica.world.require(hasRun || call.isEmpty(), "Once: a further call runs without its first");
    replica.world.require(
        !hasRun || call.isPresent() || (isReported && !leads),
        "Accounted: a further call of a firing is lost");
    process.later(
        call.isPresent() ? replica.world.random.nextLong(200) : 0,
        () -> {
          call.ifPresent(GuardedCall::end);
          callAgain(calls, hasRun, left - 1, free);
        });
  }

  /** The checks run in a step of their own, since the future would swallow a violation. */
  private void claim(Firing firing, Runnable free) {
    long askedAt = replica.world.now;
    CompletionStage<Optional<GuardedCall>> answer = firing.claim(plan.ledger());
    answer.thenAccept(
        call -> {
          JobEvent.Started run = call.flatMap(GuardedCall::job).isPresent() ? started : null;
          Runnable next = thenFurtherCalls(call, free);
          replica.world.after(
              0,
              () ->
                  call.ifPresentOrElse(
                      begun -> new JobRun(replica, plan, begun, run, askedAt, next).begin(), next));
        });
  }

  private void hear(JobEvent event) {
    if (event instanceof JobEvent.Started run) {
      started = run;
      replica.world.require(
          run.lease().isValid(process.nanos()), "Alone: a run begins without a lease");
    }
    ledger.reported(replica, plan, event);
  }
}

package io.election.simulator.jobs;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.thread.CallScope;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.RunLease;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Set;

/** The application's code in one call. {@link JobWorld#onRun} chooses how it behaves. */
final class JobRun {

  /** A renewal may be this old when an isolation begins, and come this late after it. */
  private static final long RENEWAL_GAP = 4_000;

  final JobReplica replica;
  final JobPlan plan;
  final GuardedCall call;

  /** Null without a record. The checker asks it, since {@code mayWork()} remembers its answer. */
  final RunLease lease;

  final Claim claim;
  final long askedAt;
  final long began;
  final long due;
  final Set<Exemption> exemptions = EnumSet.noneOf(Exemption.class);

  long length = 100;
  long longestStep = 3_000;
  boolean asksMayWork;
  boolean callsInnerMethod;
  boolean isFenced;
  boolean fails;

  /** Whether the method returns at once, and an inner future does the work. */
  boolean endsInInnerCall;

  /** Whether its code ends at its next step after a stop. No real thread is interrupted. */
  boolean heedsInterrupt;

  boolean isAbandoned;
  boolean isReportedAtLimit;
  int commits;

  private final long beganNanos;
  private final JobWorld world;
  private final JobLedger ledger;
  private final Runnable freeThread;
  private Fence fence;

  /** The call that does the work. */
  private GuardedCall working;

  JobRun(
      JobReplica replica,
      JobPlan plan,
      GuardedCall call,
      JobEvent.Started started,
      long askedAt,
      Runnable freeThread) {
    this.replica = replica;
    this.world = replica.world;
    this.plan = plan;
    this.call = call;
    this.working = call;
    this.lease = started == null ? null : started.lease();
    this.claim = started == null ? null : started.claim();
    this.beganNanos = started == null ? 0 : started.atNanos();
    this.askedAt = askedAt;
    this.began = world.now;
    this.due = call.due().orElseThrow().toEpochMilli();
    this.ledger = world.ledger(plan.ledger());
    this.freeThread = freeThread;
  }

  void begin() {
    if (replica.process.isDead) {
      return;
    } else if (!call.leads()) {
      call.end();
      freeThread.run();
      return;
    }
    world.trace(() -> replica + " begins " + plan.ledger() + " " + due + " #" + call.attempt());
    world.onRun.accept(this);
    ledger.begin(this);
    noteIsolation();
    if (endsInInnerCall && call.holdsName() && hasLease()) {
      working = SimulatedCall.inner(replica, call);
      call.end();
    }
    replica.process.later(0, this::raiseFence);
    if (plan.spec().hasTimeout()) {
      // A replica that wakes from a freeze needs one more look.
      replica.process.later(
          plan.spec().timeout().toMillis() * 103 / 100,
          () -> replica.process.later(500, this::requireStopped));
    }
  }

  private void requireStopped() {
    if (ledger.running.contains(this)) {
      world.require(call.stops().isStopped(), "Limited: a run is not interrupted at its limit");
      world.require(
          isReportedAtLimit || exemptions.contains(Exemption.FREED),
          "Limited: a run is not reported at its limit");
    }
  }

  boolean isBeyondLimit() {
    return plan.spec().hasTimeout()
        && replica.process.nanos() - beganNanos >= plan.spec().timeout().toNanos();
  }

  boolean hasLease() {
    return lease != null
        && lease.isValid(replica.process.nanos())
        && !lease.isAbandoned()
        && !isBeyondLimit();
  }

  /**
   * The ttl of a run is the time that it has lasted, at least the client's and at most a minute.
   */
  void noteIsolation() {
    long ttl =
        Math.max(
            JobWorld.TTL, Math.min(60_000, (replica.isolatedFrom - began) * 9 / 10 - RENEWAL_GAP));
    if (replica.isolatedUntil + RENEWAL_GAP >= Math.max(world.now, replica.isolatedFrom + ttl)) {
      exemptions.add(Exemption.ISOLATED);
    }
  }

  private void raiseFence() {
    try {
      fence =
          isFenced && lease != null
              ? call.raise(world.fences, plan.isRunOnce() ? null : replica.enters.name)
              : null;
      if (fence != null) {
        ledger.fencedWorkBegins(this);
      }
      work();
    } catch (SQLException locked) {
      replica.process.later(200, this::raiseFence);
    } catch (NotLeaderException refused) {
      refused(refused);
    }
  }

  private void work() {
    replica.process.later(
        Math.min(began + length - world.now, world.random.nextLong(longestStep)), this::step);
  }

  private void step() {
    if ((heedsInterrupt && call.stops().isStopped()) || (asksMayWork && !working.mayWork())) {
      end(Outcome.ABANDONED, null);
    } else if (callsInnerMethod && !plan.isRunOnce() && !innerCallRuns()) {
      // The lease may be back when the exception has left the job.
      replica.process.later(
          JobWorld.TTL,
          () -> {
            working.mayWork();
            end(Outcome.ABANDONED, new IllegalStateException(new NotLeaderException("inner")));
          });
    } else if (fence != null) {
      commit();
    } else {
      goOn();
    }
  }

  private boolean innerCallRuns() {
    try (CallScope scope = CallScope.enter(working)) {
      GuardedCall inner = GuardedCalls.begin(replica.election, "inner");
      inner.end();
      return inner.leads();
    }
  }

  private void commit() {
    try {
      world.fences.check(this, fence);
    } catch (NotLeaderException | SQLException refused) {
      refused(refused);
      return;
    }
    world.require(!isBeyondLimit(), "Limited: the fence is open after the limit");
    replica.process.later(
        world.random.nextLong(Math.min(length, longestStep) / 2 + 1),
        () -> {
          world.require(
              !isAbandoned || exemptions.contains(Exemption.RESTORED),
              "Fenced: an abandoned run commits");
          commits++;
          world.fences.endTransaction(this);
          goOn();
        });
  }

  private void refused(Exception refusal) {
    world.require(!hasLease() || !exemptions.isEmpty(), "Fenced: a healthy run cannot commit");
    if (isBeyondLimit() && !heedsInterrupt && world.now < began + length) {
      world.fences.endTransaction(this);
      work();
    } else {
      end(Outcome.ABANDONED, refusal);
    }
  }

  private void goOn() {
    if (world.now < began + length) {
      work();
    } else if (fails) {
      end(Outcome.FAILED, new IllegalStateException("no stock"));
    } else {
      end(Outcome.SUCCEEDED, null);
    }
  }

  private void end(Outcome truth, Throwable failure) {
    world.trace(() -> replica + " ends " + plan.ledger() + " " + due + " " + truth);
    world.fences.endTransaction(this);
    ledger.end(this, isBeyondLimit() ? Outcome.ABANDONED : truth);
    working.end(failure);
    freeThread.run();
  }

  void kill() {
    world.fences.endTransaction(this);
    ledger.killed(this);
  }
}

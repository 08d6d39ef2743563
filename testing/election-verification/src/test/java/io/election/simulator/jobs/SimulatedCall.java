package io.election.simulator.jobs;

import io.election.api.thread.CallScope;
import io.election.simulator.jobs.CallPlan.Beside;
import io.election.simulator.jobs.CallPlan.Inside;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import java.util.concurrent.CompletableFuture;

/** The application's code in one direct call. It reports each step to the {@link CallLedger}. */
final class SimulatedCall {
  /** An operator releases the name of a call that has hung for this long. */
  private static final long OPERATORS_PATIENCE = 10_000;

  final JobReplica replica;
  final CallPlan plan;

  /** The earlier sibling, or else this call. */
  final SimulatedCall first;

  /** Null until it is answered. */
  GuardedCall call;

  /** The call that does the work now, which may be an inner one. */
  GuardedCall working;

  /** Its sibling or its continuation, once that is made. */
  SimulatedCall next;

  long askedAt;
  long answeredAt;

  /** Null without a transaction. Only the first of two siblings has it. */
  CompletableFuture<Void> commit;

  private final JobWorld world;
  private final CallLedger ledger;
  private boolean hasEnded;

  SimulatedCall(JobReplica replica, CallPlan plan, SimulatedCall earlier) {
    this.replica = replica;
    this.world = replica.world;
    this.ledger = world.calls;
    this.plan = plan;
    this.first = earlier == null ? this : earlier;
  }

  /** Each call but a sibling has a thread of its own. */
  @SuppressWarnings("FutureReturnValueIgnored") // The ledger misses an answer that fails.
  void ask() {
    askedAt = world.now;
    commit = plan.inside() == Inside.TRANSACTION ? new CompletableFuture<>() : null;
    SimulatedCampaign campaign = replica.election.campaign;
    campaign.caller = first;
    campaign.transaction = first.commit;
    DirectCall.request(
            campaign.lock,
            replica.election,
            "the call",
            plan.waitAtMost(),
            first.commit == null ? first : null)
        .answer()
        .thenAccept(decided -> world.after(0, () -> begin(decided)));
    campaign.transaction = null;
    ledger.asked(this);
    if (plan.beside() == Beside.SIBLING) {
      next = new SimulatedCall(replica, CallPlan.plain(plan.length()), this);
      next.ask();
    }
  }

  private void begin(GuardedCall decided) {
    call = decided;
    working = decided;
    answeredAt = world.now;
    world.trace(() -> replica + " calls " + plan + " " + CallDenial.of(call));
    ledger.answered(this);
    if (!call.leads() || replica.process.isDead) {
      hasEnded = true;
      first.commitIfDone();
    } else if (plan.hangs()) {
      replica.process.later(OPERATORS_PATIENCE, this::hang);
    } else {
      replica.process.later(plan.length() / 2, this::goOn);
    }
  }

  /** Its code ignores the stop, until the faults have ended. */
  private void hang() {
    if (world.now >= JobsTrial.FAULTS_END) {
      end();
      return;
    } else if (call.mayWork()) {
      replica.election.handOver();
    }
    replica.process.later(OPERATORS_PATIENCE, this::hang);
  }

  private void goOn() {
    if (plan.inside() == Inside.CALL || plan.inside() == Inside.FUTURE) {
      boolean hadLease = call.mayWork();
      GuardedCall inner = inner(replica, call);
      world.require(inner.leads() == hadLease, "Own: an inner call is refused by its own hold");
      if (plan.inside() == Inside.FUTURE && inner.leads()) {
        working = inner;
        call.end();
      } else {
        inner.end();
      }
    }
    replica.process.later(plan.length() - plan.length() / 2, this::end);
  }

  /** Makes a call of the same name inside another one. It is answered at once. */
  static GuardedCall inner(JobReplica replica, GuardedCall around) {
    try (CallScope scope = CallScope.enter(around)) {
      GuardedCall inner =
          DirectCall.request(replica.election.campaign.lock, replica.election, "inner", null, null)
              .answer()
              .getNow(null);
      replica.world.require(inner != null, "Own: an inner call waits for its own hold");
      return inner;
    }
  }

  private void end() {
    hasEnded = true;
    boolean isLast = first.commit == null && first.isDone();
    ledger.ends(this);
    working.end();
    if (isLast) {
      ledger.freed(this);
    }
    first.commitIfDone();
    if (plan.beside() == Beside.CONTINUATION && commit == null) {
      next = new SimulatedCall(replica, CallPlan.plain(1).waiting(plan.waitAtMost()), null);
      next.ask();
    }
  }

  private boolean isDone() {
    return hasEnded && (plan.beside() != Beside.SIBLING || next.hasEnded);
  }

  private void commitIfDone() {
    if (commit != null && isDone()) {
      replica.process.later(
          plan.length() / 4,
          () -> {
            ledger.commits(this);
            commit.complete(null);
          });
    }
  }
}

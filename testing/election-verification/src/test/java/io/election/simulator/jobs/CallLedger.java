package io.election.simulator.jobs;

import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.schedule.RunLock;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the invariants of direct calls on demand. Each message begins with the invariant, and
 * {@code docs/internals/jobs.md} explains them.
 */
final class CallLedger {
  /** The bound that the manual states, with the drift of a clock. */
  private static final long LONGEST_WAIT = 14_500;

  /** What a long stated wait may last longer, likewise. */
  private static final long SLACK = 4_500;

  /** The threads of a replica that was frozen have all had a turn after this long. */
  private static final long WAKING = 10;

  /** The calls whose work goes on. */
  final List<SimulatedCall> running = new ArrayList<>();

  /** The calls that have run, until their transaction has ended. */
  private final List<SimulatedCall> uncommitted = new ArrayList<>();

  private final JobWorld world;

  CallLedger(JobWorld world) {
    this.world = world;
  }

  SimulatedCall call(JobReplica replica, long length) {
    return call(replica, CallPlan.plain(length));
  }

  SimulatedCall call(JobReplica replica, CallPlan plan) {
    SimulatedCall call = new SimulatedCall(replica, plan, null);
    replica.process.later(0, call::ask);
    return call;
  }

  boolean isAtWork() {
    return !running.isEmpty() || !uncommitted.isEmpty();
  }

  /** A sibling waits without a bound, but only for an earlier call that runs. */
  void asked(SimulatedCall call) {
    long wait = call.plan.waitAtMost() == null ? 0 : call.plan.waitAtMost().toMillis();
    call.replica.process.later(
        Math.max(wait + SLACK, LONGEST_WAIT),
        () -> call.replica.process.later(WAKING, () -> requireAnswer(call)));
  }

  private void requireAnswer(SimulatedCall call) {
    SimulatedProcess process = call.replica.process;
    boolean holds = call.call != null || (running.contains(call.first) && !call.first.equals(call));
    if (!holds && world.now < process.frozenUntil + WAKING) {
      process.later(WAKING, () -> requireAnswer(call));
    } else {
      world.require(holds, "Answered: a call waits for too long");
    }
  }

  void answered(SimulatedCall call) {
    GuardedCall answer = call.call;
    world.require(
        answer.leads() || CallDenial.of(answer).isPresent(), "Answered: a call has no reason");
    boolean followsSibling =
        call.first.call != null && !call.first.equals(call) && call.first.call.leads();
    world.require(
        !followsSibling || CallDenial.of(answer).filter(denial -> denial.isBusy()).isEmpty(),
        "Own: a call is skipped for its sibling");
    if (answer.leads() && !call.replica.process.isDead) {
      if (call.replica.isOnDemand() && answer.mayWork()) {
        requireExclusive(call.replica, call.first);
      }
      running.add(call);
      if (call.commit != null) {
        uncommitted.add(call);
      }
    }
  }

  void ends(SimulatedCall call) {
    running.remove(call);
  }

  void commits(SimulatedCall call) {
    uncommitted.remove(call);
  }

  /** The caller is about to hear the result, and its continuation must find the name free. */
  void freed(SimulatedCall call) {
    world.require(
        call.call.stops().isStopped()
            || !call.replica.election.campaign.lock.runs().isHeld(RunLock.Place.HERE),
        "Own: a hold outlasts the result of its last call");
  }

  /** To be called a while after the last call, when all faults have ended. */
  void requireNothingLeft() {
    for (JobReplica replica : world.replicas) {
      NameLock lock = replica.election.campaign.lock;
      boolean hasRun =
          world.ledgers.values().stream().anyMatch(ledger -> !ledger.running.isEmpty())
              || !replica.driver.isIdle();
      world.require(
          hasRun || !lock.runs().isHeld(RunLock.Place.HERE), "Freed: a hold is left behind");
    }
  }

  /**
   * A run that an exemption covers may be unknown to the others, and {@code runOnce} has no name.
   */
  void begins(JobRun run) {
    if (run.replica.isOnDemand() && !run.plan.isRunOnce() && run.exemptions.isEmpty()) {
      requireExclusive(run.replica, null);
    }
  }

  /** The transaction of the first sibling does not exclude the second. */
  private void requireExclusive(JobReplica replica, SimulatedCall first) {
    running.removeIf(other -> other.replica.process.isDead);
    uncommitted.removeIf(other -> other.replica.process.isDead);
    for (SimulatedCall other : running) {
      world.require(
          other.call.stops().isStopped() || (!other.replica.equals(replica) && !hasLease(other)),
          "Exclusive: work begins beside a call");
    }
    for (SimulatedCall other : uncommitted) {
      world.require(
          other.equals(first) || !hasLease(other), "Exclusive: work begins before a commit");
    }
    for (SimulatedTimer declared : replica.timers) {
      for (JobRun other : world.ledger(declared.plan.ledger()).running) {
        boolean isKnown =
            other.replica.isOnDemand()
                && !other.plan.isRunOnce()
                && other.plan.id().equals(declared.plan.id())
                && !other.exemptions.contains(Exemption.FREED)
                && !other.exemptions.contains(Exemption.RESTORED);
        world.require(!isKnown || !other.hasLease(), "Exclusive: work begins beside a run");
      }
    }
  }

  /** It does not ask the call, whose hold may have ended too early. */
  private boolean hasLease(SimulatedCall call) {
    SimulatedElection election = call.replica.election;
    long token = call.call.token();
    return election.withdrawnTokens.contains(token)
        || (election.holds() && world.shop.token == token);
  }
}

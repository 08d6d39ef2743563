package io.election.simulator.jobs;

import io.election.tasks.GuardedCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Makes direct calls on demand, and checks their invariants. Exclusive: two calls or runs of the
 * name never overlap while their leases hold. Answered: each call runs or is told why not.
 */
final class CallLedger {
  /** The bound that the manual states, with the drift of a clock. */
  private static final long LONGEST_WAIT = 14_500;

  final List<DirectCall> running = new ArrayList<>();
  private final JobWorld world;

  CallLedger(JobWorld world) {
    this.world = world;
  }

  DirectCall call(JobReplica replica, long length) {
    DirectCall call = new DirectCall(replica, length);
    replica.process.later(0, call::ask);
    return call;
  }

  /**
   * A run that an exemption covers may be unknown to the others, and {@code runOnce} has no name.
   */
  void begins(JobRun run) {
    if (run.replica.isOnDemand() && !run.plan.isRunOnce() && run.exemptions.isEmpty()) {
      requireExclusive(run.replica);
    }
  }

  private void requireExclusive(JobReplica replica) {
    running.removeIf(other -> other.replica.process.isDead);
    for (DirectCall other : running) {
      world.require(
          !other.replica.equals(replica) && !other.call.mayWork(),
          "Exclusive: work begins beside a call");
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

  /** One call of an endpoint. */
  final class DirectCall {
    /** Null until it is answered. */
    GuardedCall call;

    private final JobReplica replica;
    private final long length;

    DirectCall(JobReplica replica, long length) {
      this.replica = replica;
      this.length = length;
    }

    private void ask() {

      CompletionStage<GuardedCall> answer =
          replica.election.campaign.lock.request(replica.election, "the call");
      answer.thenAccept(decided -> world.after(0, () -> begin(decided)));
      replica.process.later(
          LONGEST_WAIT,
          () ->
              replica.process.later(
                  10, () -> world.require(call != null, "Answered: a call waits for too long")));
    }

    private void begin(GuardedCall decided) {
      call = decided;

      world.trace(() -> replica + " calls for " + length + " " + call.denial());
      world.require(call.leads() || call.denial().isPresent(), "Answered: a call has no reason");
      if (call.leads() && !replica.process.isDead) {
        if (replica.isOnDemand()) {
          requireExclusive(replica);
        }
        running.add(this);
        replica.process.later(
            length,
            () -> {
              running.remove(this);
              call.end();
            });
      }
    }
  }
}

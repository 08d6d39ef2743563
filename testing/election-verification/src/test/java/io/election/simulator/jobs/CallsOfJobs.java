package io.election.simulator.jobs;

import io.election.api.NotLeaderException.Reason;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes direct calls of the method {@code job} under a lasting leader, and checks rule J23. */
final class CallsOfJobs {

  static final Duration WAIT = Duration.ofSeconds(1);

  /** The wait, the patience with the store, and some looks. */
  private static final long BOUND = 12_000;

  /** One call. */
  static final class Call {
    final JobReplica replica;

    /** Null until it is answered. */
    GuardedCall answer;

    private Call(JobReplica replica) {
      this.replica = replica;
    }

    Reason refusal() {
      return CallDenial.of(answer).orElseThrow().reason();
    }
  }

  private final JobWorld world;
  private final List<Call> running = new ArrayList<>();

  CallsOfJobs(JobWorld world) {
    this.world = world;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The bound misses an answer that fails.
  Call call(JobReplica replica, long length) {
    Call made = new Call(replica);
    GuardedCall call = GuardedCalls.begin(replica.election, "job");
    if (!call.leads()) {
      call.end();
      made.answer = call;
      return made;
    }
    replica
        .timers
        .get(0)
        .job
        .takeTurn(call, "job", WAIT, false, Optional::empty)
        .thenAccept(answer -> world.after(0, () -> begin(made, answer, length)));
    // A replica that wakes from a freeze needs one more look.
    replica.process.later(
        BOUND,
        () ->
            replica.process.later(
                WAIT.toMillis() + 500,
                () -> world.require(made.answer != null, "Answered: a call of a job still waits")));
    return made;
  }

  private void begin(Call made, GuardedCall answer, long length) {
    made.answer = answer;
    world.trace(() -> made.replica + " calls the job " + CallDenial.of(answer));
    if (!answer.leads() || made.replica.process.isDead) {
      return;
    }
    world.ledger("job").running.forEach(run -> requireApart(made, run));
    world.require(
        made.replica.timers.get(0).plan.spec().mayOverlap()
            || running.stream().noneMatch(other -> other.replica.equals(made.replica)),
        "Alone: two calls of a job overlap");
    running.add(made);
    made.replica.process.later(
        length,
        () -> {
          running.remove(made);
          answer.end();
        });
  }

  void begins(JobRun run) {
    running.stream()
        .filter(call -> !call.replica.process.isDead)
        .forEach(call -> requireApart(call, run));
  }

  private void requireApart(Call call, JobRun run) {
    boolean isExempt =
        run.plan.spec().mayOverlap()
            || !Collections.disjoint(run.exemptions, Set.of(Exemption.FREED, Exemption.RESTORED));
    boolean haveLeases = run.hasLease() && call.answer.mayWork();
    world.require(
        isExempt || !(call.replica.equals(run.replica) || haveLeases),
        "Alone: a call of a job overlaps its run");
  }
}

package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.Leadership;
import io.election.api.NotLeaderException.Reason;
import io.election.tasks.internal.calls.GuardedCall.Work;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Begins each {@link GuardedCall} that is no request for a lock and no claimed run. */
public final class GuardedCalls {
  private GuardedCalls() {}

  /**
   * Begins a call and checks the lease. It has to be ended, on a follower too.
   *
   * @param description names the call in the log
   */
  public static GuardedCall begin(Election election, String description) {
    GuardedCall inner = CallNesting.beginInner(election, description);
    return inner != null
        ? inner
        : direct(
            election, description, CallNesting.innermost(), () -> CallLease.OfLeader.now(election));
  }

  static GuardedCall direct(
      @Nullable Election election,
      String description,
      @Nullable GuardedCall outer,
      Supplier<CallLease> leased) {
    GuardedCall call =
        new GuardedCall(election, description, null, new FiringFacts(null, null), leased);
    call.outer = outer;
    return call;
  }

  /**
   * Begins the call that handles a message. It runs even without a lease, and so do its inner calls
   * of this election, since the message is acknowledged afterwards.
   *
   * @param latest the leadership that started the consumer; it gives the token if there is no lease
   */
  public static GuardedCall ofDelivery(
      Election election, String description, @Nullable Leadership latest) {
    CallLease lease =
        new CallLease.OfDelivery(
            new CallLease.OfLeader(election, election.leadership().orElse(latest)));
    return direct(election, description, null, () -> lease);
  }

  /** Begins a call that does not run, and is never skipped. It has to be ended. */
  public static GuardedCall refused(String description, String cause, Reason reason) {
    CallDenial denial = CallDenial.of(description, cause, reason);
    return direct(null, description, null, () -> new CallLease.None(denial, false));
  }

  /** The same for a call that finds its lock busy, and may be skipped unless it is inner work. */
  public static GuardedCall busy(String description, String cause, @Nullable Leader holder) {
    CallDenial denial = CallDenial.busy(description, cause, holder);
    boolean hasCaller = CallNesting.hasCaller();
    return direct(null, description, null, () -> new CallLease.None(denial, hasCaller));
  }

  /** Begins the call of a firing that has no record. */
  public static GuardedCall ofFiring(Election election, String description, Instant due) {
    FiringFacts firing = new FiringFacts(null, due);
    return new GuardedCall(
        election, description, null, firing, () -> CallLease.OfLeader.now(election));
  }

  /**
   * J5: takes the steps between a claim and its method. Whatever they throw ends the run as a
   * failure, since its lease would otherwise be renewed for ever. The caller logs or passes it on.
   *
   * @param claimed empty if the firing does not run
   */
  public static <T extends @Nullable Object, X extends Exception> T start(
      Optional<GuardedCall> claimed, Work<T, X> steps) throws X {
    try {
      return steps.call();
    } catch (Throwable thrown) {
      if (claimed.isPresent()) {
        claimed.get().end(thrown);
      }
      throw thrown;
    }
  }
}

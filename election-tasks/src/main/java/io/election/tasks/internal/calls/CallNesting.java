package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException.Reason;
import io.election.api.thread.CallScope;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that surround the calling thread.
 *
 * <p>A call is an inner one if a call of its election is in the thread's {@link CallScope}, or
 * around a call that is. An adapter that carries a call to another thread puts it into that scope.
 */
public final class CallNesting {

  /**
   * The usual wait of a job's calls. Nobody awaits a job, and one refusal would end all its work.
   */
  public static final Duration WAIT_IN_JOB = Duration.ofMinutes(5);

  /** Up to this many calls, a walk costs less than a {@link CallIndex}. */
  private static final int LONGEST_WALK = 8;

  private CallNesting() {}

  /** Returns whether the calling thread is in a job's run. */
  public static boolean isInJob() {
    return job() != null;
  }

  /** Returns the calls that the calling thread has entered, the innermost first. */
  public static List<GuardedCall> ofThisThread() {
    return CallScope.all(GuardedCall.class).stream()
        .filter(GuardedCall::isOfThisThread)
        .distinct()
        .toList();
  }

  /** Returns the innermost of these calls that matches. */
  public static Optional<GuardedCall> findInThisThread(Predicate<GuardedCall> matches) {
    return CallScope.first(GuardedCall.class, call -> matches.test(call) && call.isOfThisThread());
  }

  /** Returns whether the calling thread has entered a call of this hold of an election. */
  static boolean hasEntered(NameHold hold, Election election) {
    GuardedCall around = around(election);
    return (around != null && hold.equals(around.hold()) && around.isOfThisThread())
        || findInThisThread(call -> hold.equals(call.hold())).isPresent();
  }

  /** Returns the call of this lock that the calling thread is in, if there is one. */
  public static Optional<GuardedCall> holder(Election election) {
    return Optional.ofNullable(around(election)).filter(GuardedCall::holdsName);
  }

  /** Begins an inner call. Returns null if the calling thread is in no call of this election. */
  static @Nullable GuardedCall beginInner(Election election, String description) {
    GuardedCall around = around(election);
    if (around == null) {
      return null;
    }
    GuardedCall inner = beginInside(around, election, description);
    if (inner != null) {
      GuardedCall innermost = innermost();
      inner.outer = around.equals(innermost) ? around.outer : innermost;
    }
    return inner;
  }

  /**
   * Begins an inner call for a call's body, or refuses that if the call is over. The body is no
   * part of the calls around that call, since their threads go on beside it.
   */
  public static GuardedCall beginBody(GuardedCall call) {
    GuardedCall body = beginInside(call);
    if (body == null) {
      return GuardedCalls.refused(
          call.description,
          "its call has ended before its body began; if an interceptor has ended it, put that on a caller in another bean",
          Reason.LEASE_LOST);
    }
    body.stop.owner = call;
    return body;
  }

  private static @Nullable GuardedCall beginInside(GuardedCall call) {
    if (!(call.lease instanceof HeldKeys several)) {
      return beginInside(call, Objects.requireNonNull(call.election), call.description);
    }
    GuardedCall inner = several.inner(call.description, CallNesting::beginInside);
    if (inner == null || inner.leads()) {
      return inner;
    }
    inner.end();
    return GuardedCalls.refused(
        call.description, "it has lost one of its keys before its body began", Reason.LEASE_LOST);
  }

  private static @Nullable GuardedCall beginInside(
      GuardedCall around, Election election, String description) {
    NameHold hold = around.hold();
    return hold == null || around.stop.wasCutShort()
        ? around.inner(election, description)
        : hold.inner(around, election, description);
  }

  /** Returns the innermost call of an election that the calling thread is in. */
  private static @Nullable GuardedCall around(Election election) {
    GuardedCall innermost = innermost();
    if (innermost == null) {
      return null;
    }
    // An annotation and runExclusively reach one lock through different objects.
    List<Object> keys = CallIndex.keysOf(election);
    return nearest(
        innermost,
        keys,
        call ->
            call.election != null && !Collections.disjoint(keys, CallIndex.keysOf(call.election)));
  }

  /** Returns the innermost call that matches. Only a call with one of the keys does. */
  private static @Nullable GuardedCall nearest(
      @Nullable GuardedCall innermost, List<Object> keys, Predicate<GuardedCall> matches) {
    GuardedCall call = innermost;
    for (int steps = 0; call != null && (!matches.test(call) || isPast(call)); steps++) {
      GuardedCall outer = call.outer;
      call = outer == null || steps < LONGEST_WALK ? outer : CallIndex.of(outer).nearest(keys);
    }
    return call;
  }

  /** Returns the innermost call in the calling thread's scope. */
  static @Nullable GuardedCall innermost() {
    return entered().orElse(null) instanceof GuardedCall call ? withoutPast(call) : null;
  }

  /** Returns the innermost call around the calling thread that is a job's run or a part of it. */
  static @Nullable GuardedCall job() {
    return jobFrom(innermost());
  }

  /** The same among one call and the calls around it. */
  static @Nullable GuardedCall jobFrom(@Nullable GuardedCall innermost) {
    return nearest(innermost, List.of(CallIndex.JOB), call -> call.due().isPresent());
  }

  /** Returns whether the calling thread is in any call, also a fake one. */
  static boolean hasCaller() {
    return entered()
        .filter(call -> !(call instanceof GuardedCall ours) || withoutPast(ours) != null)
        .isPresent();
  }

  /** {@link LeaderCall#find} also returns a call that is only shown. */
  private static Optional<LeaderCall> entered() {
    return CallScope.first(LeaderCall.class, _ -> true);
  }

  /** O7: code that goes on after a hold has ended, as a continuation does, is no part of it. */
  private static @Nullable GuardedCall withoutPast(@Nullable GuardedCall innermost) {
    GuardedCall call = innermost;
    while (call != null && isPast(call)) {
      call = call.outer;
    }
    return call;
  }

  private static boolean isPast(GuardedCall call) {
    if (call.lease instanceof HeldKeys) {
      return call.hasEnded() && call.lease.keys().stream().allMatch(CallNesting::isPast);
    }
    NameHold hold = call.hold();
    return hold != null && !hold.serves(call) && !call.stop.wasCutShort();
  }
}

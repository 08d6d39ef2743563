package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Fence;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeadershipView;
import io.election.tasks.internal.work.LeaderCalls;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The lease under which a {@link GuardedCall} and its inner calls work. The defaults describe one
 * election or lock; a job's run and a set of keys differ from them. Safe for any thread.
 */
sealed interface CallLease
    permits CallLease.OfLeader,
        CallLease.OfLock,
        CallLease.OfDelivery,
        CallLease.None,
        ClaimedRun,
        HeldKeys {

  /** Returns whether a call may begin under it. */
  default boolean admits(GuardedCall call) {
    return covers(call);
  }

  /** The same, unless the application implements or fakes the election, which then decides. */
  default boolean letsBegin(GuardedCall call) {
    Election own = call.election;
    return (own != null && call.awaitedBy == null) ? own.isLeader() : admits(call);
  }

  /** Returns whether it covers a call at this instant. */
  boolean covers(GuardedCall call);

  /** Returns the fencing token. */
  long token();

  /** Returns how long it lasts without a renewal; zero if that is unknown. */
  default Duration remaining() {
    return Duration.ZERO;
  }

  /** Answers the application's own code. */
  default boolean mayWork(GuardedCall call) {
    return covers(call) && call.firing.keepsLease();
  }

  /** Returns the call of each key if it has several, and else none. */
  default List<GuardedCall> keys() {
    return List.of();
  }

  /** Returns whether a call holds the lock of a key, or several. */
  default boolean holdsKey(GuardedCall call) {
    String lock = call.lockName();
    return lock != null && KeyedNames.isKey(lock);
  }

  /** Begins a call that keeps the locks of this one after its end; null if it has none. */
  default @Nullable GuardedCall beginRest(GuardedCall call) {
    NameHold hold = call.hold();
    return hold == null
        ? null
        : hold.inner(call, Objects.requireNonNull(call.election), call.description);
  }

  /** Puts the calling thread into the calls of its keys, until the result is closed. */
  default Registration enter() {
    return () -> {};
  }

  /** The calling thread ends a part that nobody repeats (rule J16). */
  default void partEnds() {}

  /** An inner call ends after the outermost one. */
  default void partEndsLate(@Nullable Throwable failure) {}

  /** A call has ended. */
  default void callEnded() {}

  /** Completes when the locks that a call has given up are free. */
  default CompletableFuture<Void> afterRelease(GuardedCall call) {
    return DirectCall.afterRelease(call.hold());
  }

  /** Returns whether a call that is over counts as abandoned. */
  default boolean endsAbandoned(GuardedCall call, @Nullable Throwable failure) {
    return !call.leads();
  }

  /** See {@link FenceStore.Call#raise}. */
  default Fence raise(GuardedCall call, FenceStore store, @Nullable String election)
      throws SQLException {
    String lock = call.lockName();
    if (election == null && lock == null) {
      throw new IllegalArgumentException(FenceStore.NO_ROW);
    }
    return store.raise(Objects.requireNonNullElse(election, lock), token(), () -> covers(call));
  }

  /**
   * The lease of a lasting leader.
   *
   * @param leadership null on a follower, and for an election that the application implements
   */
  record OfLeader(Election election, @Nullable Leadership leadership) implements CallLease {

    /** An application's test may stub {@code isLeader()} alone. */
    static OfLeader now(Election election) {
      return new OfLeader(
          election, LeaderCalls.of(election) == null ? null : election.leadership().orElse(null));
    }

    @Override
    public boolean admits(GuardedCall call) {
      return leadership != null && (!call.isInner() || LeadershipView.lasts(leadership));
    }

    @Override
    public boolean covers(GuardedCall call) {
      return leadership != null
          ? LeadershipView.lasts(leadership)
          : LeaderCalls.of(election) == null && election.isLeader();
    }

    @Override
    public long token() {
      return Optional.ofNullable(leadership)
          .or(election::leadership)
          .map(Leadership::term)
          .orElse(0L);
    }

    @Override
    public Duration remaining() {
      return leadership == null ? Duration.ZERO : leadership.remaining();
    }
  }

  /** The lease of a direct call of a lock. It ends with the hold: the grant may serve others. */
  record OfLock(NameHold hold, Leadership grant) implements CallLease {
    @Override
    public boolean admits(GuardedCall call) {
      return !call.isInner() || LeadershipView.lasts(grant);
    }

    @Override
    public boolean covers(GuardedCall call) {
      return hold.covers(call) && LeadershipView.lasts(grant);
    }

    @Override
    public Fence raise(GuardedCall call, FenceStore store, @Nullable String election)
        throws SQLException {
      return KeyedNames.isKey(hold.lock.name)
          ? hold.fences.raise(hold.lock, call, store)
          : CallLease.super.raise(call, store, election);
    }

    @Override
    public long token() {
      return grant.term();
    }

    @Override
    public Duration remaining() {
      return grant.remaining();
    }
  }

  /** The lease for a message that a consumer has taken. Its calls run even after it has ended. */
  record OfDelivery(OfLeader latest) implements CallLease {
    @Override
    public boolean letsBegin(GuardedCall call) {
      return true;
    }

    @Override
    public boolean covers(GuardedCall call) {
      return latest.covers(call);
    }

    @Override
    public long token() {
      return latest.token();
    }

    @Override
    public Duration remaining() {
      return latest.remaining();
    }
  }

  /**
   * Stands for the lease that a call of a lock has not got.
   *
   * @param hasCaller whether another call has made it
   */
  record None(CallDenial denial, boolean hasCaller) implements CallLease {
    @Override
    public boolean covers(GuardedCall call) {
      return false;
    }

    @Override
    public long token() {
      return 0;
    }
  }
}

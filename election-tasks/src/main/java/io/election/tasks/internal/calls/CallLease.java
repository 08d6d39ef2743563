package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Fence;
import io.election.api.Leadership;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeadershipView;
import io.election.tasks.internal.work.LeaderCalls;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lease under which a {@link GuardedCall} and its inner calls work. Safe for any thread. */
sealed interface CallLease
    permits CallLease.OfLeader,
        CallLease.OfLock,
        CallLease.OfDelivery,
        CallLease.None,
        ClaimedRun,
        HeldKeys {

  /** Returns whether a call may begin under it. */
  boolean admits(boolean isInner);

  /** Returns whether it covers a call at this instant. */
  boolean covers(GuardedCall call);

  /** Returns the fencing token. */
  long token();

  /** Returns how long it lasts without a renewal; zero if that is unknown. */
  default Duration remaining() {
    return Duration.ZERO;
  }

  /**
   * See {@link FenceStore.Call#raise}.
   *
   * @param lock the name that the call holds on demand, if it has one
   */
  default Fence raise(
      GuardedCall call, FenceStore store, @Nullable String election, @Nullable String lock)
      throws SQLException {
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
    public boolean admits(boolean isInner) {
      return leadership != null && (!isInner || LeadershipView.lasts(leadership));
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

  /** The lease of a direct call on demand. It ends with the hold: the grant may serve others. */
  record OfLock(NameHold hold, Leadership grant) implements CallLease {
    @Override
    public boolean admits(boolean isInner) {
      return !isInner || LeadershipView.lasts(grant);
    }

    @Override
    public boolean covers(GuardedCall call) {
      return hold.covers(call) && LeadershipView.lasts(grant);
    }

    @Override
    public Fence raise(
        GuardedCall call, FenceStore store, @Nullable String election, @Nullable String lock)
        throws SQLException {
      return KeyedNames.isKey(hold.lock.name)
          ? hold.fences.raise(hold.lock, call, store)
          : CallLease.super.raise(call, store, election, lock);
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
    public boolean admits(boolean isInner) {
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
   * Stands for the lease that a call on demand has not got.
   *
   * @param hasCaller whether another call has made it
   */
  record None(CallDenial denial, boolean hasCaller) implements CallLease {
    @Override
    public boolean admits(boolean isInner) {
      return false;
    }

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

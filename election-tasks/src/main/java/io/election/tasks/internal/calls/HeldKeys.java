package io.election.tasks.internal.calls;

import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.Registration;
import io.election.api.internal.FenceStore;
import io.election.api.internal.WakeUps;
import io.election.api.thread.CallScope;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a call that holds several keys (rule Y7). That call stands inside one call for each
 * key, so inner calls, drains and stops find each key as they find a single one. Safe for use by
 * any thread.
 *
 * @param keys those calls, in the order in which they were taken
 */
record HeldKeys(List<GuardedCall> keys) implements CallLease {

  /**
   * Begins the call inside these keys, and lets them end with it.
   *
   * @param around the call around it if there is no key
   */
  static GuardedCall join(
      List<GuardedCall> keys, String description, @Nullable GuardedCall around) {
    for (int index = 1; index < keys.size(); index++) {
      keys.get(index).outer = keys.get(index - 1);
    }
    HeldKeys lease = new HeldKeys(List.copyOf(keys));
    GuardedCall outer = keys.isEmpty() ? around : keys.get(keys.size() - 1);
    GuardedCall call = GuardedCalls.direct(null, description, outer, () -> lease);
    call.forbidInnerSkips();
    keys.forEach(key -> key.stop.whole = call);
    return call;
  }

  /**
   * Begins a call that keeps all keys after the first one has ended.
   *
   * @param inside begins the inner call of one key, or returns null if that key is no longer held
   * @return null if any key is no longer held
   */
  @Nullable GuardedCall inner(
      String description, Function<GuardedCall, @Nullable GuardedCall> inside) {
    List<GuardedCall> inner = new ArrayList<>();
    for (GuardedCall key : keys) {
      GuardedCall next = inside.apply(key);
      if (next == null) {
        inner.forEach(GuardedCall::end);
        return null;
      }
      inner.add(next);
    }
    return join(inner, description, null);
  }

  @Override
  public boolean holdsKey(GuardedCall call) {
    return true;
  }

  @Override
  public @Nullable GuardedCall beginRest(GuardedCall call) {
    return inner(call.description, key -> key.lease.beginRest(key));
  }

  @Override
  public Registration enter() {
    keys.forEach(key -> key.firing.adoptFake(key));
    Deque<Registration> entered = new ArrayDeque<>();
    for (GuardedCall key : keys) {
      entered.push(key.stop.enter());
      entered.push(CallScope.enter(key)::close);
    }
    return () -> entered.forEach(Registration::close);
  }

  /** Ends the first key last, so that the call which gets it finds the others free. */
  @Override
  public void callEnded() {
    WakeUps.after(() -> keys.reversed().forEach(GuardedCall::end));
  }

  @Override
  public CompletableFuture<Void> afterRelease(GuardedCall call) {
    return DirectCall.afterReleases(holds());
  }

  List<NameHold> holds() {
    return keys.stream().map(GuardedCall::hold).filter(Objects::nonNull).toList();
  }

  @Override
  public boolean covers(GuardedCall call) {
    return keys.stream().allMatch(key -> key.lease.covers(key));
  }

  /** The token of one key would pass the fence of another. */
  @Override
  public long token() {
    throw new IllegalStateException(
        "a call of several keys has one token for each key; ask for it in an inner call of that key");
  }

  @Override
  public Duration remaining() {
    return keys.stream()
        .map(key -> key.lease.remaining())
        .min(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  @Override
  public Fence raise(GuardedCall call, FenceStore store, @Nullable String election)
      throws SQLException {
    List<KeyFence> fences = KeyFence.raiseAll(keys, store);
    // Y2: a lease may have ended while the later rows were raised.
    if (!covers(call)) {
      throw new NotLeaderException(
          "the lease of one key ended while the fences of " + call.description + " were raised",
          null,
          Reason.LEASE_LOST);
    }
    return KeyFence.join(fences, store);
  }
}

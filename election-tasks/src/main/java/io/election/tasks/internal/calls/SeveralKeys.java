package io.election.tasks.internal.calls;

import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.WakeUps;
import io.election.api.internal.keys.KeySets;
import io.election.engine.loop.GrantedCall;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes several keys for one call, in their order and within one wait (rule Y7). It asks for many
 * at once when the {@link SetQueue} admits it, and gives the later ones back before it waits for a
 * busy one (rule Y8). Each key has a {@link DirectCall} of its own, and {@link HeldKeys} joins
 * their answers. It belongs to the caller's thread.
 */
public final class SeveralKeys implements LockRequest {

  /** Asks for one name. */
  public interface Single {
    /** Takes null for the usual wait. */
    LockRequest request(String name, @Nullable Duration wait);
  }

  /** Blocks the caller. The simulator waits in its own time. */
  public interface Waiter {
    /** Returns whether the caller may block. */
    default boolean mayWait(NameLock lock) {
      return DirectCall.mayWait(lock);
    }

    /** Reads a monotonic clock. */
    default long nanos() {
      return System.nanoTime();
    }

    /** Waits for the answer of one key. */
    default GuardedCall answer(DirectCall key) {
      return key.awaitAnswer();
    }

    /** Returns false if the time is over or the thread is interrupted, which it then stays. */
    default boolean endsWithin(CompletableFuture<?> future, long nanos) {
      try {
        return DirectCall.endsWithin(future, nanos);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  /** A round asks for this multiple of the last round's gain, so the waste stays linear. */
  private static final int GROWTH = 4;

  /** With less time, two calls could refuse each other for keys that both are giving back. */
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(500);

  /** Where a busy key shows late, asking ahead costs a smaller set more than it gains. */
  private static final int FEWEST_IF_LATE = 32;

  /** Stands for the patience of the client until a set has reached that. */
  private static final long FIRST_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final List<String> names;
  private final String description;
  private final @Nullable Duration wait;
  private final SetQueue sets;
  private final SetQueue.Place place;
  private final Single single;
  private final List<DirectCall> asked = new ArrayList<>();

  /** The call of each key that it has got. They are in the order of {@link #asked}. */
  private final List<GuardedCall> taken = new ArrayList<>();

  /** The requests for the keys after those, in their order. */
  private final Deque<DirectCall> ahead = new ArrayDeque<>();

  /** The wait of the call counts from this request, even if that was given back. */
  private @Nullable DirectCall first;

  /** The time in the queue before the first request. */
  private long earlierNanos;

  /** The time in the queue after that request, unless the call has stated its wait. */
  private long excusedNanos;

  /** The answer of a request that has reached no client. */
  private @Nullable LockRequest refused;

  /** Describes the call of a {@linkplain KeySets set}. Only {@link #await} asks for its keys. */
  public SeveralKeys(
      String set, String description, @Nullable Duration wait, SetQueue sets, Single single) {
    this.names = KeySets.namesIn(set);
    this.description = description;
    this.wait = wait;
    this.sets = sets;
    this.place = sets.newPlace(names.size());
    this.single = single;
  }

  /** Returns the request for a name, which may be that of a set. */
  public static LockRequest request(
      String name, String description, @Nullable Duration wait, SetQueue sets, Single single) {
    return KeySets.isSet(name)
        ? new SeveralKeys(name, description, wait, sets, single)
        : single.request(name, wait);
  }

  @Override
  public GuardedCall await() {
    return await(new Waiter() {});
  }

  /** The same with another way to wait. */
  public GuardedCall await(Waiter waiter) {
    boolean hasAll = false;
    try {
      GuardedCall call = takeAll(waiter);
      hasAll = call.leads();
      return call;
    } finally {
      place.leave();
      if (!hasAll) {
        releaseAll();
      }
    }
  }

  private GuardedCall takeAll(Waiter waiter) {
    boolean needsPlace = !isInCallOfKeys();
    for (int most = names.size(); taken.size() < names.size(); ) {
      // It cannot run any more, and hundreds of further rounds would only keep others waiting.
      if (!taken.stream().allMatch(key -> key.lease.covers(key))) {
        return lostKey();
      }
      int before = taken.size();
      GuardedCall refusal = needsPlace && names.size() - before > 1 ? queue(waiter) : null;
      if (refusal != null) {
        return measured(refusal);
      }
      List<String> round = names.subList(before, Math.min(names.size(), before + most));
      WakeUps.after(() -> askFor(round, waiter));
      if (refused != null) {
        return refused.await();
      }
      refusal = takeAhead(waiter);
      if (refusal != null) {
        return measured(refusal);
      }
      most = GROWTH * (taken.size() - before);
    }
    GuardedCall call = HeldKeys.join(taken, description, CallNesting.innermost());
    if (!call.leads()) {
      return lostKey();
    }
    // The meters count one call, whose hold is that of its first own key.
    taken.stream()
        .filter(key -> !key.isInner())
        .findFirst()
        .ifPresent(key -> first().measured(key, earlierNanos));
    prepareBody(call);
    return call;
  }

  private GuardedCall lostKey() {
    String cause = "the lease of one of its keys has ended before it had the others";
    return measured(GuardedCalls.refused(description, cause, Reason.LEASE_LOST));
  }

  private GuardedCall measured(GuardedCall refusal) {
    if (first != null) {
      return first.measured(refusal, earlierNanos);
    }
    NameLock lock = sets.anyLock;
    if (lock != null) {
      Reason reason = CallDenial.of(refusal).orElseThrow().reason();
      lock.campaign.meter().waited(names.getFirst(), reason, earlierNanos);
    }
    return refusal;
  }

  private DirectCall first() {
    return Objects.requireNonNull(first);
  }

  /** Such a call may have these keys already, and others wait for those that it has. */
  private static boolean isInCallOfKeys() {
    GuardedCall call = CallNesting.innermost();
    while (call != null && !call.holdsKey()) {
      call = call.outer;
    }
    return call != null;
  }

  /** Returns null for the usual wait. */
  private @Nullable Duration waitLeft() {
    if (first != null) {
      return first.waitLeft(excusedNanos);
    } else if (wait == null || wait.isNegative()) {
      return wait;
    }
    Duration left = wait.minusNanos(earlierNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** Asks for the first of these keys, and for as many of the others as it may. */
  private void askFor(List<String> round, Waiter waiter) {
    for (String name : round) {
      LockRequest request = single.request(name, waitLeft());
      if (!(request instanceof DirectCall key)) {
        refused = request;
        return;
      }
      ahead.add(key);
      if (first == null) {
        first = key;
        sets.anyLock = key.lock();
      }
      // A key of an outer call or of the transaction is answered at once.
      if (!key.answer().isDone() && !mayAskBeyond(key.lock(), waiter)) {
        return;
      }
    }
  }

  private boolean mayAskBeyond(NameLock lock, Waiter waiter) {
    return (names.size() >= FEWEST_IF_LATE || lock.campaign.refusalShowsHolder())
        && first().waitLeft(excusedNanos).compareTo(SHORTEST_WAIT) >= 0
        && !lock.isBusy()
        && waiter.mayWait(lock);
  }

  /** Waits for its admission. Returns the refusal, or null. */
  private @Nullable GuardedCall queue(Waiter waiter) {
    NameLock lock = sets.anyLock;
    if (lock != null && !waiter.mayWait(lock)) {
      // The first key that needs the server refuses it.
      return null;
    }
    long since = waiter.nanos();
    GuardedCall refusal = place.enter().isDone() ? null : awaitAdmission(waiter);
    if (first == null) {
      earlierNanos = waiter.nanos() - since;
    } else if (wait == null) {
      excusedNanos += waiter.nanos() - since;
    }
    return refusal;
  }

  /**
   * A stated wait has the bound of a single key (rule O6). The usual wait goes on while the sets
   * before it get answers, since load alone must not refuse a call.
   */
  private @Nullable GuardedCall awaitAdmission(Waiter waiter) {
    for (long seen = place.answers();
        !waiter.endsWithin(place.enter(), patienceNanos());
        seen = place.answers()) {
      if (Thread.currentThread().isInterrupted()) {
        return GuardedCalls.refused(description, "its thread was interrupted", Reason.STOPPING);
      } else if (wait != null || seen == place.answers()) {
        String cause =
            "it has waited too long behind other calls of several keys"
                + Optional.ofNullable(sets.anyLock)
                    .flatMap(lock -> lock.campaign.trouble())
                    .map(_ -> ", and the server fails; the log says why")
                    .orElse("");
        return GuardedCalls.refused(description, cause, Reason.OUTAGE);
      }
    }
    return null;
  }

  private long patienceNanos() {
    NameLock lock = sets.anyLock;
    long least = lock == null ? FIRST_PATIENCE_NANOS : lock.patienceNanos();
    if (wait != null) {
      return Math.max(least, TimeUnit.NANOSECONDS.convert(Objects.requireNonNull(waitLeft())));
    }
    // Up to half as much again, so that a crowd does not wake at one instant.
    long spread = least + least / 2_000 * (place.arrival % 1_000);
    return CallNesting.isInJob() ? Math.max(spread, CallNesting.WAIT_IN_JOB.toNanos()) : spread;
  }

  /** Takes the answers in order. Returns the first refusal, or null. */
  private @Nullable GuardedCall takeAhead(Waiter waiter) {
    while (!ahead.isEmpty()) {
      DirectCall next = ahead.getFirst();
      if (!next.answer().isDone() && (ahead.size() > 1 || place.hasEntered())) {
        makeWayIfBusy(next, waiter);
      }
      asked.add(ahead.removeFirst());
      GuardedCall key = waiter.answer(next);
      if (!key.leads()) {
        return key;
      }
      taken.add(key);
      NameHold hold = key.hold();
      if (hold != null && !key.isInner()) {
        hold.showFrom(hold.lock.campaign.nanos());
      }
    }
    return null;
  }

  /**
   * The holder of a busy key may need a later key or a place in the queue, so the call gives both
   * up. A key without an answer may be busy too, but the server may also be slow, and more requests
   * would slow it further. So for one lease, the call gives back only if it has got a later key.
   */
  private void makeWayIfBusy(DirectCall next, Waiter waiter) {
    NameLock lock = next.lock();
    CompletableFuture<?> known = CompletableFuture.anyOf(next.answer(), lock.whenBusy());
    for (int looks = 0;
        looks < NameLock.RENEWALS_IN_LEASE && !waiter.endsWithin(known, lock.renewalNanos());
        looks++) {
      if (ahead.stream().anyMatch(key -> key.answer().isDone()) && !known.isDone()) {
        giveBackAfter(1);
      }
    }
    if (known.isDone()) {
      place.noteAnswer();
    }
    if (!next.answer().isDone()) {
      giveBackAfter(1);
      place.leave();
    }
  }

  /** Gives the requests ahead back, except for so many at their head. */
  private void giveBackAfter(int kept) {
    WakeUps.after(
        () -> {
          while (ahead.size() > kept) {
            try (DirectCall last = ahead.removeLast()) {
              last.giveBack();
            }
          }
        });
  }

  /** The container hears of all keys at once, since it may read many entities again. */
  private void prepareBody(GuardedCall call) {
    List<GrantedCall> grants =
        asked.stream().map(DirectCall::grant).filter(Objects::nonNull).toList();
    if (!grants.isEmpty()) {
      boolean wereHeld = grants.stream().allMatch(GrantedCall::wasHeld);
      List<String> locks =
          grants.stream()
              .filter(grant -> grant.wasHeld() == wereHeld)
              .map(GrantedCall::lock)
              .toList();
      asked.get(0).prepareBody(call, new GrantedCall(locks, description, wereHeld, List.of()));
    }
  }

  private void releaseAll() {
    List<NameHold> holds = new ArrayList<>(new HeldKeys(taken).holds());
    for (DirectCall key : ahead) {
      NameHold hold = key.hold();
      if (hold != null && !hold.isAsking()) {
        holds.add(hold);
      }
    }
    WakeUps.after(
        () -> {
          giveBackAfter(0);
          asked.subList(0, taken.size()).reversed().forEach(DirectCall::giveBack);
        });
    DirectCall.awaitReleases(holds);
  }

  /** A call of keys blocks its caller (rule O14). */
  @Override
  public CompletableFuture<GuardedCall> later() {
    return CompletableFuture.completedFuture(await());
  }

  @Override
  public boolean staysOnThread() {
    return true;
  }

  @Override
  public void close() {
    asked.forEach(DirectCall::close);
  }
}

package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.tasks.internal.calls.NameCampaign.SeenHolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the calls that wait for one name (rule O6). It asks a call for its {@linkplain
 * CallRequest#refusal refusal} only when its time has come or the facts have changed, so a turn
 * does not visit the others (rule K24). The monitor of the {@link NameLock} guards it.
 */
final class CallDeadlines {
  /** Besides the time, these decide whether a call is refused during its wait. */
  private record ClientFacts(boolean isOver, boolean isRefused, long leaseNanos) {}

  /** These also decide after its wait. */
  private record HolderFacts(
      boolean isHeldHere, boolean leads, Optional<SeenHolder> seen, boolean hasRunElsewhere) {}

  private static final Comparator<CallRequest> BY_CHECK = byTime(request -> request.checkNanos);
  private static final Comparator<CallRequest> BY_LOOK = byTime(CallRequest::lookNanos);

  private final NameLock lock;
  private final NavigableSet<CallRequest> all = new TreeSet<>(BY_CHECK);

  /** Those that do not need to know the holder yet. */
  private final NavigableSet<CallRequest> beforeLook = new TreeSet<>(BY_LOOK);

  /** Those whose wait has ended without a decision. */
  private final Set<CallRequest> undecided = new LinkedHashSet<>();

  private long arrivals;
  private @Nullable ClientFacts client;
  private @Nullable HolderFacts holder;

  CallDeadlines(NameLock lock) {
    this.lock = lock;
  }

  private static Comparator<CallRequest> byTime(ToLongFunction<CallRequest> nanos) {
    Comparator<CallRequest> order =
        (one, other) -> Long.signum(nanos.applyAsLong(one) - nanos.applyAsLong(other));
    return order.thenComparingLong(request -> request.arrival);
  }

  void add(CallRequest request) {
    request.arrival = ++arrivals;
    request.checkNanos = request.sinceNanos;
    all.add(request);
    beforeLook.add(request);
  }

  /** Forgets a call. It may be repeated. */
  void remove(CallRequest request) {
    all.remove(request);
    beforeLook.remove(request);
    undecided.remove(request);
  }

  /** Answers the calls that wait no longer. */
  void refuse(long now) {
    if (all.isEmpty()) {
      return;
    }
    lock.cancelled.reportDelay();
    NameCampaign campaign = lock.campaign;
    Election election = all.first().election;
    ClientFacts newClient =
        new ClientFacts(campaign.isOver(), campaign.refusal().isPresent(), campaign.leaseNanos());
    HolderFacts newHolder =
        new HolderFacts(
            lock.isHeldHere(),
            election.isLeader(),
            campaign.holder(),
            lock.isHeldByRunElsewhere(election));
    newHolder.seen().ifPresent(lock::firstSeenNanos);
    if (!newClient.equals(client)) {
      List.copyOf(all).forEach(request -> check(request, now));
    } else if (!newHolder.equals(holder)) {
      List.copyOf(undecided).forEach(request -> check(request, now));
    }
    due(now).forEach(request -> check(request, now));
    // S5: after an error, the next turn sees the change again.
    client = newClient;
    holder = newHolder;
  }

  private List<CallRequest> due(long now) {
    List<CallRequest> due = new ArrayList<>();
    for (CallRequest request : all) {
      if (request.checkNanos - now > 0) {
        break;
      }
      due.add(request);
    }
    return due;
  }

  private void check(CallRequest request, long now) {
    CallDenial denial = request.refusal(now).orElse(null);
    if (denial != null) {
      Objects.requireNonNull(request.hold).refuse(request, denial);
      return;
    }
    if (request.hasWaited(now)) {
      undecided.add(request);
    }
    long next = request.nextCheckNanos(now);
    if (all.remove(request)) {
      request.checkNanos = next;
      all.add(request);
    }
  }

  /** Returns whether a call has begun to need the holder since the last look. */
  boolean needLookAfter(long lookedNanos, long now) {
    boolean needs = false;
    while (!beforeLook.isEmpty() && beforeLook.first().lookNanos() - now <= 0) {
      needs |= lookedNanos - beforeLook.removeFirst().lookNanos() < 0;
    }
    return needs;
  }

  /** Returns whether any call needs to know the holder. */
  boolean watchHolder() {
    return all.size() > beforeLook.size();
  }

  /** Returns the nanoseconds until a further call needs that. */
  long nextLookNanos(long now) {
    return beforeLook.isEmpty() ? Long.MAX_VALUE : beforeLook.first().lookNanos() - now;
  }
}

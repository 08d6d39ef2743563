package io.election.client.finder;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Brings one request to the cluster's leader (rules K5 to K8, K13, K14, K17). The request must be
 * safe to repeat.
 *
 * <p>Its driver sends a copy for each {@linkplain #next attempt}, reports the outcome of each, and
 * stops at the first answer of a leader or when the search {@linkplain #isOver is over}. It asks
 * for the next attempt after every outcome, also of another search of the same finder.
 */
public sealed class LeaderSearch permits FirstAttach {

  private static final Comparator<Address> LEAST_RECENT =
      Comparator.comparingLong(address -> address.lastAttempt);

  /** K17: three fifths of a ttl, which is about the rest of a lease when a request is due. */
  private static final int RESTS_IN_A_QUEUE = 3;

  private final LeaderFinder finder;

  /** Only the known leader may hold its answer back: elsewhere silence has to show at once. */
  private final @Nullable Address mayWait;

  private final long waitEndNanos;
  private final long deadlineNanos;
  private final List<Attempt> open = new ArrayList<>();
  private final Set<Address> asked = new HashSet<>();

  /** The addresses whose latest answer names a leader. */
  private final Set<Address> referring = new HashSet<>();

  /** The leader that was named last, until it is asked. */
  private @Nullable Address named;

  /** The leader that was known at the start, or was named last. */
  private @Nullable Address presumed;

  /** No address is asked a second time before this. */
  private long repeatAtNanos;

  /** One copy of the request. */
  public static final class Attempt {

    private final Address address;
    private final long waitNanos;
    private final long dueAtNanos;
    private final long overdueAtNanos;
    private final long timeoutAtNanos;

    /** Whether the next attempt waits until this one has ended or is overdue. */
    private final boolean isAwaited;

    private boolean mayQueue;
    private boolean isOverdue;

    private Attempt(
        Address address,
        long waitNanos,
        long dueAtNanos,
        long stepNanos,
        long patienceNanos,
        boolean isAwaited) {
      this.address = address;
      this.waitNanos = waitNanos;
      this.dueAtNanos = dueAtNanos;
      this.overdueAtNanos = dueAtNanos + stepNanos;
      this.timeoutAtNanos = dueAtNanos + patienceNanos;
      this.isAwaited = isAwaited;
    }

    /** Where it goes. */
    public URI url() {
      return address.url;
    }

    /** How long this copy allows the leader to hold its answer back. */
    public long waitNanos() {
      return waitNanos;
    }

    /** How long after its wait this copy times out. */
    public Duration patience() {
      return Duration.ofNanos(timeoutAtNanos - dueAtNanos);
    }
  }

  LeaderSearch(LeaderFinder finder, long waitNanos, long nowNanos) {
    this.finder = finder;
    this.mayWait = finder.leader();
    this.presumed = mayWait;
    this.waitEndNanos = nowNanos + waitNanos;
    // An attempt that begins when the first has timed out still gets the whole patience.
    this.deadlineNanos = waitEndNanos + 2 * finder.patienceNanos;
    this.repeatAtNanos = nowNanos;
  }

  /** The attempt to begin now; null if there is none. Call it until it returns null. */
  public @Nullable Attempt next(long nowNanos) {
    noteSilence(nowNanos);
    Address address = isOver(nowNanos) ? null : choose(nowNanos);
    if (address == null || !finder.hasRoomFor(address, nowNanos)) {
      return null;
    }
    return begin(address, nowNanos);
  }

  final Attempt begin(Address address, long nowNanos) {
    boolean isRepeat = !asked.add(address);
    long waitNanos = address == mayWait ? Math.max(0, waitEndNanos - nowNanos) : 0;
    long dueAtNanos = nowNanos + waitNanos;
    boolean mayQueue = finder.mayBeCrowded(address, nowNanos);
    long queueNanos = mayQueue ? RESTS_IN_A_QUEUE * finder.restNanos : 0;
    Attempt attempt =
        new Attempt(
            address,
            waitNanos,
            dueAtNanos,
            stepNanos(address, isRepeat, nowNanos),
            Math.max(patienceNanos(address, dueAtNanos), queueNanos),
            isAwaited(address, isRepeat));
    attempt.mayQueue = mayQueue && nowNanos < deadlineNanos;
    open.add(attempt);
    finder.asked(address, attempt.timeoutAtNanos, nowNanos);
    if (address == named) {
      named = null;
    }
    return attempt;
  }

  /** Whether an attempt at this address is under way. */
  final boolean awaits(Address address) {
    return open.stream().anyMatch(attempt -> attempt.address == address);
  }

  /** The same for an attempt that is not older than this one. */
  final boolean awaitsSince(Address address, Attempt other) {
    return open.stream()
        .anyMatch(attempt -> attempt.address == address && attempt.dueAtNanos >= other.dueAtNanos);
  }

  private long stepNanos(Address address, boolean isRepeat, long nowNanos) {
    if (address == named && finder.wouldBeNewLeader(address)) {
      return finder.stepOfNewLeaderNanos();
    }
    return isRepeat
        ? finder.waitForRepeatNanos(address, nowNanos)
        : finder.stepNanos(address, nowNanos);
  }

  /** K8: an address that may be unreachable delays no other, unless K14 slows the search down. */
  private boolean isAwaited(Address address, boolean isRepeat) {
    return !address.isDoubtful
        || (address.isGiven && (finder.backoff.isRaised() || (isRepeat && areAllDoubtful())));
  }

  /** K13: a busy leader would do the work of an abandoned attempt for nothing. */
  private long patienceNanos(Address address, long dueAtNanos) {
    return (address == finder.leader() || address == named) && !finder.mayBeBalancer(address.url)
        ? Math.max(finder.patienceNanos, deadlineNanos - dueAtNanos)
        : Math.max(finder.patienceNanos, finder.backoff.nanos());
  }

  /** K5: an overdue attempt stays open, but counts as a failure of its address. */
  private void noteSilence(long nowNanos) {
    for (Attempt attempt : open) {
      if (!attempt.isOverdue && nowNanos >= attempt.overdueAtNanos) {
        attempt.isOverdue = true;
        if (attempt.isAwaited) {
          finder.backoff.silent(attempt.address);
        }
        referring.remove(attempt.address);
        finder.failed(attempt.address, nowNanos + finder.restNanos);
      }
    }
  }

  private @Nullable Address choose(long nowNanos) {
    Address leader = finder.leader();
    if (leader != null && !awaits(leader)) {
      return leader;
    }
    if (open.stream().anyMatch(attempt -> attempt.isAwaited && !attempt.isOverdue)) {
      return null;
    }
    if (nowNanos < repeatAtNanos && isNamedLeaderSilent(nowNanos)) {
      return null;
    }
    Address fresh = notAskedYet(nowNanos);
    if (fresh != null || nowNanos < repeatAtNanos) {
      return fresh;
    }
    return named != null && isUsable(named, nowNanos)
        ? named
        : leastRecent(address -> address.isGiven || !address.isDoubtful, nowNanos);
  }

  /** K13: the other followers would only name the same leader. */
  private boolean isNamedLeaderSilent(long nowNanos) {
    return named != null && named.isGiven && !isUsable(named, nowNanos);
  }

  /** K8: given addresses come first, and other members only if no node names a leader. */
  private @Nullable Address notAskedYet(long nowNanos) {
    Address hint =
        named != null && !asked.contains(named) && isUsable(named, nowNanos) ? named : null;
    if (hint != null && hint.isGiven) {
      return hint;
    }
    Address given = leastRecent(address -> address.isGiven && !asked.contains(address), nowNanos);
    if (given != null || hint != null) {
      return given != null ? given : hint;
    }
    return referring.isEmpty() ? leastRecent(address -> !asked.contains(address), nowNanos) : null;
  }

  private @Nullable Address leastRecent(Predicate<Address> among, long nowNanos) {
    return finder.addresses().stream()
        .filter(address -> among.test(address) && isUsable(address, nowNanos))
        .min(LEAST_RECENT)
        .orElse(null);
  }

  /** K7: behind a given address that has failed, a balancer may have other nodes. */
  private boolean isUsable(Address address, long nowNanos) {
    return open.stream().noneMatch(attempt -> attempt.address == address && !attempt.isOverdue)
        && (address != presumed || queued() == null)
        && (nowNanos >= address.restsUntilNanos || (address.isGiven && areAllDoubtful()));
  }

  /** K17: the attempt that may be waiting in the leader's queue. A copy would queue behind it. */
  private @Nullable Attempt queued() {
    for (Attempt attempt : open) {
      if (attempt.mayQueue && attempt.address == presumed) {
        return attempt;
      }
    }
    return null;
  }

  private long endNanos() {
    Attempt queued = queued();
    return queued == null ? deadlineNanos : Math.max(deadlineNanos, queued.timeoutAtNanos);
  }

  private boolean areAllDoubtful() {
    return finder.addresses().stream().allMatch(address -> address.isDoubtful);
  }

  /** The leader has answered this attempt, which ends the search. */
  public void answered(Attempt attempt, long nowNanos) {
    end(attempt);
    finder.backoff.answered(nowNanos - attempt.dueAtNanos);
    finder.led(attempt.address, Math.max(0, nowNanos - attempt.dueAtNanos), nowNanos);
  }

  /**
   * A node has answered that it does not lead. If its address {@linkplain
   * LeaderFinder#mayBeBalancer may be a balancer}, the driver has closed the connection.
   *
   * @param leader the address of the leader that it names; null if it knows none
   */
  public void doesNotLead(Attempt attempt, @Nullable URI leader, long nowNanos) {
    end(attempt);
    finder.backoff.answered(nowNanos - attempt.dueAtNanos);
    finder.doesNotLead(attempt.address, leader);
    if (leader == null) {
      referring.remove(attempt.address);
      repeatAtNanos = nowNanos + finder.stepNanos;
    } else {
      referring.add(attempt.address);
      named = finder.member(leader);
      presumed = named;
      Attempt queued = queued();
      repeatAtNanos =
          nowNanos
              + (queued == null
                  ? finder.pauseAfterReferralNanos(attempt.address, named, nowNanos)
                  : finder.pauseWhileQueuedNanos(named, nowNanos - queued.dueAtNanos, nowNanos));
    }
  }

  /** The attempt has timed out, or has ended without an answer that is of use. */
  public void failed(Attempt attempt, long nowNanos) {
    end(attempt);
    // An overdue one was counted then, and its address may have answered another since.
    if (!attempt.isOverdue) {
      referring.remove(attempt.address);
      finder.failed(attempt.address, nowNanos + finder.stepNanos);
      if (attempt.isAwaited) {
        repeatAtNanos = Math.max(repeatAtNanos, nowNanos + finder.stepNanos / 4);
      }
    } else if (attempt.mayQueue && attempt.address == presumed) {
      // K17: the long pause was for its answer.
      repeatAtNanos = Math.min(repeatAtNanos, nowNanos);
    }
  }

  /** The attempt has ended. Call it only for an answer that any node would have given. */
  public void end(Attempt attempt) {
    open.remove(attempt);
    finder.ended(attempt.timeoutAtNanos);
  }

  /** Whether the time is up, or every address was tried and no node knows of a leader. */
  public boolean isOver(long nowNanos) {
    return nowNanos >= endNanos()
        || (!asked.isEmpty()
            && open.isEmpty()
            && referring.isEmpty()
            && finder.leader() == null
            && notAskedYet(nowNanos) == null);
  }

  /** When {@link #next} is to be called again, after it has returned null at this time. */
  public long wakeUpAtNanos(long nowNanos) {
    long next = repeatAtNanos > nowNanos ? Math.min(repeatAtNanos, endNanos()) : endNanos();
    for (Attempt attempt : open) {
      next = attempt.isOverdue ? next : Math.min(next, attempt.overdueAtNanos);
    }
    for (Address address : finder.addresses()) {
      next = address.restsUntilNanos > nowNanos ? Math.min(next, address.restsUntilNanos) : next;
    }
    return Math.min(next, finder.roomAtNanos(nowNanos));
  }
}

package io.election.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How long a leader may act as one: as long as a majority has promised to help nobody else (rule
 * D5). A follower's promise counts from the moment when the heartbeat was sent that it answers, not
 * from its answer: it may have begun right after the sending. It counts for less than its length,
 * by what the clocks may disagree.
 */
final class Lease {

  private final int self;
  private final double shareOfAPromise;
  private final long electedAtNanos;
  private final long firstAskedNanos;
  private final NavigableMap<Long, Long> sentAtByRound = new TreeMap<>();
  private final Map<Integer, Long> promisedNanos = new HashMap<>();
  private final Map<Integer, Long> endNanos = new HashMap<>();

  /** What a majority promises at present; null if that is not known, or this node is one. */
  private @Nullable Long grantedNanos;

  /** Null unless the leader may wait longer than usual for its first lease (rule L6). */
  private @Nullable Long firstDeadlineNanos;

  private long askedNanos;
  private Quorum quorum;
  private long untilNanos = View.NO_LEASE;

  /** The latest end that the lease had before it became shorter. */
  private long formerUntilNanos = View.NO_LEASE;

  /**
   * @param askedNanos how long a promise this leader asks for (rule D1)
   */
  Lease(int self, Quorum quorum, Timings timings, long askedNanos, long electedAtNanos) {
    this.self = self;
    this.quorum = quorum;
    this.askedNanos = askedNanos;
    this.firstAskedNanos = askedNanos;
    this.shareOfAPromise = 1 - timings.maxClockDrift();
    this.electedAtNanos = electedAtNanos;
  }

  /** From now on no follower is asked for more than this. */
  void asksFor(long lengthNanos) {
    if (lengthNanos < askedNanos) {
      formerUntilNanos = latestUntilNanos();
    }
    askedNanos = lengthNanos;
  }

  void sent(long round, long nowNanos) {
    sentAtByRound.put(round, nowNanos);
    // An answer to a round that is older than a promise could extend nothing. It still shows that a
    // tuned promise is too short for that follower.
    long keptNanos = Math.max(askedNanos, firstAskedNanos);
    sentAtByRound.values().removeIf(sentAt -> nowNanos - sentAt > keptNanos);
    if (quorum.isMet(Set.of(self))) {
      untilNanos = nowNanos + worth(askedNanos);
    }
  }

  /** What a promise is worth on this node's clock. */
  private long worth(long lengthNanos) {
    return (long) (lengthNanos * shareOfAPromise);
  }

  /** Whether an answer to this round can still be of use. */
  boolean hasSent(long round) {
    return sentAtByRound.containsKey(round);
  }

  /**
   * When a round was sent.
   *
   * @throws NullPointerException if it {@linkplain #hasSent was not}
   */
  long sentAtNanos(long round) {
    return Objects.requireNonNull(sentAtByRound.get(round));
  }

  /**
   * A follower has promised this much; what it promised beyond what it was asked does not count
   * (rule D4).
   *
   * @throws NullPointerException if the round {@linkplain #hasSent was not sent}
   */
  void promised(int follower, long round, long lengthNanos) {
    long counted = Math.min(lengthNanos, askedNanos);
    promisedNanos.put(follower, counted);
    endNanos.merge(follower, sentAtNanos(round) + worth(counted), Math::max);
    Long end = reachedByAMajority(quorum, endNanos);
    if (end != null) {
      untilNanos = end;
    }
    findWhatIsGranted();
  }

  /**
   * A follower that is half of its promise behind the latest answer may be gone. Its longer promise
   * must not set the pace and the margins for the shorter ones that carry the lease next.
   */
  private void findWhatIsGranted() {
    long latestNanos = Long.MIN_VALUE;
    for (Map.Entry<Integer, Long> promise : promisedNanos.entrySet()) {
      latestNanos = Math.max(latestNanos, endOf(promise.getKey()) - worth(promise.getValue()));
    }
    Map<Integer, Long> fresh = new HashMap<>();
    for (Map.Entry<Integer, Long> promise : promisedNanos.entrySet()) {
      if (endOf(promise.getKey()) - worth(promise.getValue()) / 2 >= latestNanos) {
        fresh.put(promise.getKey(), promise.getValue());
      }
    }
    Long granted = reachedByAMajority(quorum, fresh);
    grantedNanos = granted == null ? reachedByAMajority(quorum, promisedNanos) : granted;
  }

  private long endOf(int follower) {
    return Objects.requireNonNull(endNanos.get(follower));
  }

  /** When the lease would end if these were the voters (rules C5, C7). */
  long untilUnder(Quorum voters) {
    Map.Entry<Long, Long> latest = sentAtByRound.lastEntry();
    if (latest != null && voters.isMet(Set.of(self))) {
      return latest.getValue() + worth(askedNanos);
    }
    Long end = reachedByAMajority(voters, endNanos);
    return end == null ? View.NO_LEASE : end;
  }

  /**
   * From now on these are the voters. What was computed under others is thrown away (rule C7).
   *
   * @param same the members who are who they were: what others have promised counts for nothing
   */
  void changeVoters(Quorum voters, Set<Integer> same) {
    long latestNanos = latestUntilNanos();
    endNanos.keySet().retainAll(same);
    promisedNanos.keySet().retainAll(same);
    untilNanos = untilUnder(voters);
    if (latestNanos > untilNanos) {
      formerUntilNanos = latestNanos;
    }
    quorum = voters;
    findWhatIsGranted();
  }

  /** How long a lease is that was just renewed. */
  long lengthNanos() {
    return worth(grantedNanos == null ? askedNanos : grantedNanos);
  }

  long latestRound() {
    return sentAtByRound.lastKey();
  }

  /** Moves the deadline of a leader that has no lease yet. It extends no lease. */
  void awaitFirstUntil(long nanos) {
    firstDeadlineNanos = nanos;
  }

  long electedAtNanos() {
    return electedAtNanos;
  }

  /**
   * The highest value that a majority reaches, this node being worth more than any; null if too few
   * have one, or this node is a majority by itself.
   */
  private @Nullable Long reachedByAMajority(Quorum quorum, Map<Integer, Long> values) {
    Set<Integer> members = new HashSet<>();
    members.add(self);
    if (quorum.isMet(members)) {
      return null;
    }
    List<Map.Entry<Integer, Long>> highestFirst = new ArrayList<>(values.entrySet());
    highestFirst.sort(Map.Entry.<Integer, Long>comparingByValue().reversed());
    for (Map.Entry<Integer, Long> each : highestFirst) {
      members.add(each.getKey());
      if (quorum.isMet(members)) {
        return each.getValue();
      }
    }
    return null;
  }

  /**
   * How often heartbeats must be sent to be three times as quick as the promises of a majority, or
   * as what is asked for while there is none (rule D2).
   */
  long longestIntervalNanos() {
    return Math.max(1, (grantedNanos == null ? askedNanos : grantedNanos) / 3);
  }

  /** Whether this follower's promise still runs: it can be relied on to be there. */
  boolean isPromisedBy(int follower, long nowNanos) {
    Long end = endNanos.get(follower);
    return end != null && nowNanos < end;
  }

  /** A new leader has no lease until a majority has answered its first round (rule L1). */
  boolean wasEverHeld() {
    return untilNanos != View.NO_LEASE;
  }

  boolean isHeldAt(long nowNanos) {
    return nowNanos < untilNanos;
  }

  /** The end of the lease; {@link View#NO_LEASE} before the first one. */
  long untilNanos() {
    return untilNanos;
  }

  /**
   * The latest end that the lease ever had. Other voters can shorten it, and work in another
   * process may not have heard of that (rule D9).
   */
  long latestUntilNanos() {
    return Math.max(untilNanos, formerUntilNanos);
  }

  /**
   * When the leader has to step down unless a majority answers: a new leader gets the time of one
   * promise to be answered at all.
   */
  long deadlineNanos() {
    return wasEverHeld()
        ? untilNanos
        : Objects.requireNonNullElse(firstDeadlineNanos, electedAtNanos + worth(firstAskedNanos));
  }
}

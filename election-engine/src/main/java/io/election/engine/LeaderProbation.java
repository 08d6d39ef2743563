package io.election.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Delays the first lease of a cold cluster until heartbeats are answered promptly (rule L6). Nodes
 * that start on a busy machine elect a leader as soon as calls barely succeed, and it would lose
 * its lease at once. Its heartbeats meanwhile stop the other campaigns, and get their own code
 * compiled.
 */
final class LeaderProbation {
  private static final long LONGEST_NANOS = Duration.ofSeconds(10).toNanos();

  /** A prompt answer takes at most this part of a promise. */
  private static final int PROMPT_PART = 4;

  /** V1: slow answers suffice once they would have carried a lease for so many longest timeouts. */
  private static final int TIMEOUTS_OF_SLOW_ANSWERS = 10;

  private static final int ROUNDS_FOR_A_SETBACK = 2;
  private static final int MOST_FURTHER_ROUNDS = 20;

  /** The winner steps down when it has had no answer for this many promises. */
  private static final int PROMISES_TO_WAIT = 4;

  private static final int LARGEST_TIMEOUT_FACTOR = 4;

  private final NodeState node;

  private final Map<Integer, Long> promptRoundByMember = new HashMap<>();
  private final Map<Integer, Long> roundByMember = new HashMap<>();

  // The latest time without a break in which this node could have had a lease.
  private long coveredFromNanos;
  private long coveredUntilNanos = Long.MIN_VALUE;

  private long endNanos = Long.MAX_VALUE;
  private long seenTerm;
  private long termsBegun;
  private long wonTerm;
  private long promptRound;
  private long slowRounds;
  private int promptInARow;

  LeaderProbation(NodeState node) {
    this.node = node;
    this.seenTerm = node.record.term();
  }

  /** Returns whether the cluster has had a lease, so that any further election is a fail-over. */
  boolean isObsolete() {
    return node.holdsLease()
        || (node.role() instanceof CandidateState candidate
            && candidate.ballot().request().transfer() != null)
        || (node.role() instanceof FollowerState follower
            && follower.leader() != null
            && follower.leader().leased());
  }

  /** M5: cold nodes can need longer for their votes than a timeout lasts. */
  int timeoutFactor() {
    return (int) Math.max(1, Math.min(termsBegun, LARGEST_TIMEOUT_FACTOR));
  }

  /** Counts the terms, and begins to count the rounds if this node has just won one. */
  void goOn() {
    if (seenTerm != node.record.term()) {
      seenTerm = node.record.term();
      termsBegun++;
    }
    LeaderState leader = node.leading();
    if (leader != null && wonTerm != node.record.term()) {
      wonTerm = node.record.term();
      endNanos = Math.min(endNanos, node.now() + LONGEST_NANOS);
      promptRound = leader.lease().latestRound() - 1;
      promptInARow = 0;
      keepWaiting(leader.lease());
    }
  }

  /** Takes an accepted heartbeat, and returns whether answers count for the lease from now on. */
  boolean endsWith(int follower, long round, Lease lease) {
    keepWaiting(lease);
    if (node.now() - lease.sentAtNanos(round) <= node.timings.askedNanos() / PROMPT_PART) {
      promptRoundByMember.merge(follower, round, Math::max);
      if (round > promptRound && isAtAMajority(round, promptRoundByMember)) {
        long missed = round - promptRound - 1;
        slowRounds += missed;
        promptInARow = missed == 0 ? promptInARow + 1 : 1;
        promptRound = round;
      }
    }
    long setbacks = Math.max(0, termsBegun - 1) + slowRounds;
    boolean isSteady =
        promptInARow > Math.min(ROUNDS_FOR_A_SETBACK * setbacks, MOST_FURTHER_ROUNDS);
    boolean isSufficient =
        cover(follower, round, lease) >= TIMEOUTS_OF_SLOW_ANSWERS * node.timings.timeoutMaxNanos();
    return isSteady || isSufficient || node.now() >= endNanos;
  }

  /** Returns for how long the answers up to this one would have kept a lease valid. */
  private long cover(int follower, long round, Lease lease) {
    if (node.now() >= coveredUntilNanos) {
      coveredFromNanos = node.now();
    }
    roundByMember.merge(follower, round, Math::max);
    if (isAtAMajority(round, roundByMember)) {
      coveredUntilNanos =
          Math.max(coveredUntilNanos, lease.sentAtNanos(round) + lease.lengthNanos());
    }
    return node.now() - coveredFromNanos;
  }

  private void keepWaiting(Lease lease) {
    lease.awaitFirstUntil(node.now() + PROMISES_TO_WAIT * node.timings.askedNanos());
  }

  private boolean isAtAMajority(long round, Map<Integer, Long> latestRounds) {
    Set<Integer> members = new HashSet<>(Set.of(node.self.nodeId()));
    latestRounds.forEach(
        (member, latest) -> {
          if (latest >= round) {
            members.add(member);
          }
        });
    return node.membership().quorum().isMet(members);
  }
}

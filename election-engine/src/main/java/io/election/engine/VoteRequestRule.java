package io.election.engine;

import io.election.api.store.Vote;
import io.election.api.transport.TransferToken;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Answers "would you vote for me?" and "vote for me" (Raft §5.2, dissertation §9.6). */
final class VoteRequestRule {

  private final NodeState node;
  private final TermRule termRule;

  VoteRequestRule(NodeState node, TermRule termRule) {
    this.node = node;
    this.termRule = termRule;
  }

  /** The answer to a pre-vote changes nothing at all (rule P1). */
  VoteResponse answerPreVote(VoteRequest request) {
    boolean granted = report(request, decidePreVote(request));
    return granted
        ? new VoteResponse(node.answering(), node.record.durable().term(), true, 0)
        : denial();
  }

  private VoteReason decidePreVote(VoteRequest request) {
    VoteReason objection = objectionTo(request);
    if (objection != null) {
      return objection;
    }
    if (node.promise.hasPrecedence(node.now(), node.timings.heartbeatNanos())) {
      return VoteReason.SUCCESSOR_FIRST;
    }
    return termRule.isLater(request.term()) ? VoteReason.VOTE_IS_FREE : decideByRecord(request);
  }

  /** D6: who asks learns how long a promise still stands in its way. */
  VoteResponse denial() {
    return new VoteResponse(
        node.answering(), node.record.durable().term(), false, node.promise.leftNanos(node.now()));
  }

  /**
   * Decides on a vote, for good. A grant is in the record when this returns, and may be told once
   * that is durable (rules T1, S2).
   *
   * @return whether it is granted
   */
  boolean grants(VoteRequest request) {
    return report(request, decideVote(request));
  }

  private VoteReason decideVote(VoteRequest request) {
    Vote candidate = candidate(request);
    // The promise comes before the term: who is loyal does not even adopt it (rule P3).
    VoteReason objection = objectionTo(request);
    if (objection != null) {
      return objection;
    }
    boolean isReleased = node.promise.isReleasedBy(request.transfer(), node.now());
    if (isReleased) {
      node.promise.end();
    }
    if (termRule.isLater(request.term())) {
      tellWhy(request.transfer(), candidate.nodeId());
    }
    termRule.judge(request);
    VoteReason reason = decideByRecord(request);
    if (!reason.grants()) {
      return reason;
    }
    node.giveUpStanding();
    node.record.voteFor(candidate);
    return isReleased ? VoteReason.LEADER_GAVE_UP : reason;
  }

  /**
   * The vote that is told restarts the timer (rule M1). Who only asks for pre-votes gives that up
   * for the candidate, or it would depose the leader that it has just helped to elect.
   */
  void isTold() {
    if (node.role() instanceof PreCandidateState) {
      node.giveUpStanding();
    }
    if (node.role() instanceof FollowerState follower && follower.leader() == null) {
      node.restartTimer();
    }
  }

  /** The first check that forbids this vote or pre-vote in any term; null if none does. */
  private @Nullable VoteReason objectionTo(VoteRequest request) {
    // A vote that is not stored could be given a second time after a restart.
    if (!node.record.isAvailable()) {
      return VoteReason.STORE_FAILED;
    }
    // Another process may have given this member's vote, or its promise.
    if (!node.participation.goesByItsId()) {
      return whyItIsNotTheMember();
    }
    // The candidate may not know of the terms in which this member has voted.
    if (node.participation.hasLostVotesUnseen()) {
      return VoteReason.NOT_ADMITTED;
    }
    // Its vote could found a second cluster beside the one that it is to join.
    if (node.participation.awaitsInit()) {
      return VoteReason.NOT_FOUNDED;
    }
    // A majority of an older list need not overlap a majority of the present one.
    if (request.sender().configuration().isOlderThan(node.membership().configuration())) {
      return VoteReason.OLDER_MEMBERS;
    }
    // A node that merely cannot hear the leader must not depose it.
    if (node.holdsLease()) {
      return VoteReason.HOLDS_LEASE;
    }
    // A lease rests on this promise, or on one that this node has forgotten.
    if (node.promise.forbids(request, node.now())) {
      return node.promise.isQuiet(node.now()) ? VoteReason.QUIET_PERIOD : VoteReason.PROMISED;
    }
    return null;
  }

  private VoteReason whyItIsNotTheMember() {
    if (node.participation.supersession() != null) {
      return VoteReason.SUPERSEDED;
    }
    return node.participation.isAdmitted() ? VoteReason.TOLD_TO_STOP : VoteReason.NOT_ADMITTED;
  }

  /** A term has one vote, which its first candidate gets. The request is of no later term. */
  private VoteReason decideByRecord(VoteRequest request) {
    if (!termRule.isPresent(request.term())) {
      return VoteReason.OLDER_TERM;
    }
    Vote given = node.record.vote();
    if (given == null) {
      return VoteReason.VOTE_IS_FREE;
    }
    boolean isSame = given.equals(candidate(request));
    return isSame ? VoteReason.SAME_CANDIDATE : VoteReason.VOTED_FOR_ANOTHER;
  }

  /** Reports a decision, and returns whether it grants. A greeting asks for nothing. */
  private boolean report(VoteRequest request, VoteReason reason) {
    if (!request.isGreeting()) {
      node.outbox.add(
          new Effect.VoteDecided(
              request.sender().nodeId(), request.term(), request.preVote(), reason));
    }
    return reason.grants();
  }

  private static Vote candidate(VoteRequest request) {
    return new Vote(request.sender().nodeId(), request.sender().incarnation());
  }

  /** Why the leader leads no more is known: people should read of that, not of a term. */
  private void tellWhy(@Nullable TransferToken transfer, int candidate) {
    if (transfer != null) {
      node.forgetLeader(
          String.format(
              Locale.ROOT,
              transfer.died()
                  ? "node %d died, and node %d stands"
                  : "node %d handed over to node %d",
              transfer.leaderId(),
              candidate));
    }
  }
}

package io.election.engine;

import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import org.jspecify.annotations.Nullable;

/** What followers answer to heartbeats makes a leader's lease longer (rules L1, D4, D5). */
final class LeaseRule {

  private final NodeState node;
  private final TermRule termRule;
  private final MembersRule membersRule;
  private @Nullable LeaderProbation probation;

  LeaseRule(NodeState node, TermRule termRule, MembersRule membersRule) {
    this.node = node;
    this.termRule = termRule;
    this.membersRule = membersRule;
  }

  void answered(int follower, HeartbeatRequest request, HeartbeatResponse response) {
    LeaderState leader = node.leading();
    if (leader == null || !leader.lease().hasSent(request.round())) {
      return;
    }
    if (termRule.isLater(response.term())) {
      termRule.moveTo(response.term(), follower);
    } else if (response.accepted() && counts(follower, request.round(), leader.lease())) {
      leader.lease().promised(follower, request.round(), response.promisedNanos());
      long roundTripNanos = node.now() - leader.lease().sentAtNanos(request.round());
      node.pace.answered(
          request.round(), roundTripNanos, response, node.membership().quorum(), node.now());
      // D2: who promises little is to be asked again before that is over.
      leader.sendAgainWithin(leader.lease().longestIntervalNanos());
      leader.successors().answered(follower, response.priority(), request.round());
      membersRule.answered(follower, response);
      node.announceLeaseIfNew();
    }
  }

  /** L6: to the lease, an answer during the probation is a lost one. */
  private boolean counts(int follower, long round, Lease lease) {
    if (probation != null && probation.endsWith(follower, round, lease)) {
      probation = null;
    }
    return probation == null;
  }

  void startedCold() {
    probation = new LeaderProbation(node);
  }

  /** Runs at the end of each step. */
  void goOn() {
    if (probation != null && probation.isObsolete()) {
      probation = null;
    } else if (probation != null) {
      probation.goOn();
    }
    node.timer.stretch(probation == null ? 1 : probation.timeoutFactor());
  }
}

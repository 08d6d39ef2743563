package io.election.engine;

import io.election.api.Configuration;
import io.election.api.LossReason;
import io.election.api.Member;
import io.election.api.transport.ClusterReport;
import io.election.api.transport.Sender;

/**
 * Two clusters with one id and different births have met, and at most one keeps a leader (rule B2).
 * A node is stopped for as long as the other cluster's list outranks its own. So a node that judged
 * by an outdated list takes part again when it learns the present one.
 */
final class RivalRule {
  /** Half of the least jump of a {@link ForcedCluster}. */
  private static final long TERMS_OF_A_FORCED_CLUSTER = 1L << 19;

  private final NodeState node;
  private final TermRule termRule;
  private final GreetingRule greetingRule;

  /** The term of a defeated cluster that was heard in this step; 0 if none was. */
  private long rivalTerm;

  private int rivalNode;

  RivalRule(NodeState node, TermRule termRule, GreetingRule greetingRule) {
    this.node = node;
    this.termRule = termRule;
    this.greetingRule = greetingRule;
  }

  /** Whether the cluster of the first list goes on when it meets that of the second. */
  static boolean outranks(Configuration one, Configuration other) {
    if (Math.abs(one.term() - other.term()) >= TERMS_OF_A_FORCED_CLUSTER) {
      return one.term() > other.term();
    }
    return one.version() == other.version()
        ? Long.compareUnsigned(one.birth(), other.birth()) > 0
        : one.version() > other.version();
  }

  /** Whether a message says that its sender's own cluster has a leader with a lease. */
  static boolean showsALease(Sender sender, boolean isHeartbeat) {
    ClusterReport report = sender.report();
    return report == null ? isHeartbeat : report.leased() && report.supersededBy() == null;
  }

  void heard(Sender sender, boolean isHeartbeat) {
    Configuration own = node.membership().configuration();
    Configuration theirs = sender.configuration();
    ClusterReport report = sender.report();
    Configuration winner = report == null ? null : report.supersededBy();
    if (!sender.clusterId().equals(node.self.clusterId()) || !node.self.understands(sender)) {
      return;
    }
    if (own.isStrangerTo(theirs)) {
      boolean leased = showsALease(sender, isHeartbeat);
      if (outranks(theirs, own)) {
        if (leased) {
          giveWayTo(theirs, true);
        }
      } else if (leased || (winner != null && winner.birth() == own.birth())) {
        rivalTerm = theirs.term();
        rivalNode = sender.nodeId();
      }
    } else if (report != null
        && winner != null
        && report.leased()
        && isFellowMember(sender)
        && own.isStrangerTo(winner)
        && outranks(winner, own)) {
      giveWayTo(winner, false);
    }
  }

  private boolean isFellowMember(Sender sender) {
    Member member = node.membership().member(sender.nodeId());
    return member != null
        && sender.configuration().birth() == node.membership().configuration().birth();
  }

  /**
   * @param isFirstHand whether the other cluster itself was heard. Members that only hear it from
   *     each other pass it on once, so the news of a lease does not outlive that lease for long
   */
  private void giveWayTo(Configuration winner, boolean isFirstHand) {
    Supersession known = node.participation.supersession();
    if (known == null || isFirstHand) {
      node.participation.winnerIsLeasedUntil(node.now() + 2 * node.timings.timeoutMaxNanos());
    }
    if (known == null || outranks(winner, known.winner())) {
      Supersession next = new Supersession(node.membership().configuration().birth(), winner);
      node.participation.supersede(next);
      node.outbox.add(new Effect.Superseded(next));
    }
    if (known == null) {
      node.standAside(LossReason.STOPPED);
      node.forgetLeader("another cluster with the same id goes on");
      greetingRule.greetAtOnce();
    }
  }

  /** Comes after the reply, which still tells the other cluster of this one's lease. */
  void goOn() {
    Supersession known = node.participation.supersession();
    Configuration own = node.membership().configuration();
    if (known != null && (known.birth() != own.birth() || !outranks(known.winner(), own))) {
      node.participation.supersede(null);
      node.outbox.add(new Effect.Superseded(null));
    }
    // Tokens have to rise above the other cluster's. The leader learns the term as any other.
    if (rivalTerm > 0
        && rivalTerm < Long.MAX_VALUE - 2
        && termRule.isLater(rivalTerm + 1)
        && node.participation.goesByItsId()) {
      termRule.moveTo(rivalTerm + 1, rivalNode);
    }
    rivalTerm = 0;
  }
}

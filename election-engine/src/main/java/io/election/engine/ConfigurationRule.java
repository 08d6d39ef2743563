package io.election.engine;

import io.election.api.Configuration;
import io.election.api.LossReason;
import io.election.api.Member;
import io.election.api.transport.ClusterReport;
import io.election.api.transport.Sender;
import java.util.List;
import java.util.Locale;

/**
 * Takes newer lists of members over, from whichever member has one (rule C1). Where no rule says
 * which list counts, the node neither stands nor leads: two lists with majorities that do not meet
 * could elect two leaders.
 */
final class ConfigurationRule {

  private final NodeState node;

  ConfigurationRule(NodeState node) {
    this.node = node;
  }

  /**
   * Somebody says which list it knows.
   *
   * @param leads whether it was elected under that list
   */
  void heard(Sender sender, boolean leads) {
    Configuration own = node.membership().configuration();
    Configuration theirs = sender.configuration();
    if (own == theirs
        || !sender.clusterId().equals(node.self.clusterId())
        || !node.self.understands(sender)) {
      return;
    }
    boolean isListed = node.membership().isPeer(sender.nodeId());
    if (isListed && isFromOtherFiles(own, theirs)) {
      node.acquaintances.disagree(sender.nodeId(), difference(sender));
      node.standAside(LossReason.LOST_MAJORITY);
    } else if (isListed && own.birth() == theirs.birth()) {
      node.acquaintances.agree(sender.nodeId());
    }
    if (node.leading() == null && (isListed || theirs.member(sender.nodeId()).isPresent())) {
      learn(sender, own, theirs, leads);
    }
  }

  static boolean isFromOtherFiles(Configuration own, Configuration theirs) {
    return own.birth() == 0 && theirs.birth() == 0 && !ids(own).equals(ids(theirs));
  }

  private static List<Integer> ids(Configuration configuration) {
    return configuration.members().stream().map(Member::id).toList();
  }

  String difference(Sender sender) {
    return String.format(
        Locale.ROOT,
        "node %d counts %s as members, node %d counts %s",
        sender.nodeId(),
        sender.configuration().idsInWords(),
        node.self.nodeId(),
        node.membership().configuration().idsInWords());
  }

  /** A ballot and its votes belong to one list, and end with it (rule C1). */
  private void learn(Sender sender, Configuration own, Configuration theirs, boolean leads) {
    ClusterReport report = sender.report();
    if (own.birth() != theirs.birth() && report != null && report.supersededBy() != null) {
      // B2: nobody joins a cluster that has stopped.
      return;
    }
    boolean isOfTheSameCluster = own.birth() == theirs.birth() || !own.hasSettledBirth();
    if (own.isOlderThan(theirs)
        && isOfTheSameCluster
        && !node.terms.isTooFar(sender.nodeId(), theirs.term(), node.record.term())) {
      node.giveUpStanding();
      node.configure(theirs);
    } else if (own.isSameAs(theirs) && theirs.settled() && !own.settled()) {
      node.configure(theirs);
    } else if (givesWay(own, sender, leads)) {
      node.giveUpStanding();
      node.configure(theirs);
    }
  }

  /**
   * B2, B3: a birth that was never committed gives way to that of a leader, also if its list is not
   * older.
   */
  private boolean givesWay(Configuration own, Sender sender, boolean leads) {
    Configuration theirs = sender.configuration();
    return own.birth() != theirs.birth()
        && theirs.birth() != 0
        && !own.hasSettledBirth()
        && !node.terms.isTooFar(sender.nodeId(), theirs.term(), node.record.term())
        && (leads && !theirs.isOlderThan(own)
            || theirs.hasSettledBirth() && RivalRule.showsALease(sender, leads));
  }
}

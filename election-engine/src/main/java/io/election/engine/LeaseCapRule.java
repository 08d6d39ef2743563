package io.election.engine;

import io.election.api.Configuration;

/**
 * How long a lease clients of named elections may have is part of the list of members: like that,
 * every later leader knows it, and knows how long to wait for those who have one (rules N4, N13).
 */
final class LeaseCapRule {

  private final NodeState node;
  private final MembersRule membersRule;

  /** The longest lease that somebody waits for. */
  private long awaitedMillis;

  LeaseCapRule(NodeState node, MembersRule membersRule) {
    this.node = node;
    this.membersRule = membersRule;
  }

  /**
   * Clients are to have leases of another length. A longer one is put into the list as soon as that
   * may change; a shorter one now or not at all, since soon somebody may have a longer one again.
   */
  void wanted(long millis) {
    // R2: a leader that drains goes on serving names.
    LeaderState leader = node.leading();
    if (leader != null && !leader.isSettled()) {
      // The followers may have the list on disk by now, and say so only when they are asked.
      node.sendHeartbeats(leader);
    }
    if (millis < node.membership().configuration().leaseCapMillis()) {
      change(millis);
    } else {
      awaitedMillis = Math.max(awaitedMillis, millis);
    }
  }

  /** Whatever the last step was: the list may be free to change by now. */
  void goOn() {
    if (awaitedMillis == 0) {
      return;
    }
    if (node.leading() == null
        || awaitedMillis <= node.membership().configuration().leaseCapMillis()) {
      awaitedMillis = 0;
    } else {
      change(awaitedMillis);
    }
  }

  private void change(long millis) {
    LeaderState leader = node.leading();
    if (leader != null && membersRule.mayChange(leader)) {
      Configuration next = node.membership().configuration().withLeaseCap(millis);
      leader.listChanged(next);
      node.configure(next);
      node.sendHeartbeats(leader);
    }
  }
}

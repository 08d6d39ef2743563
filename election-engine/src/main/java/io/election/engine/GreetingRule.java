package io.election.engine;

import io.election.api.transport.VoteRequest;
import java.util.Collection;
import java.util.List;

/**
 * A started node says to each peer that it is there, as long as it is quiet and until the peer has
 * answered; and as long as the list of members does not mean it (rule C11). So two processes under
 * one id are found wherever one member hears both, also if neither of them asks for anything (rule
 * D11). It says so by a question that changes nothing (rule P1).
 */
final class GreetingRule {

  private final NodeState node;
  private long nextAtNanos = View.NEVER;

  GreetingRule(NodeState node) {
    this.node = node;
  }

  /** Greets whom it has to, not more often than heartbeats are sent. */
  void greet() {
    Collection<Integer> peers = List.of();
    if (!node.participation.isAdmitted()
        || node.participation.awaitsInit()
        || node.participation.supersession() != null) {
      peers = node.membership().peers();
    } else if (node.promise.isQuiet(node.now())) {
      peers = node.acquaintances.strangers();
    }
    if (peers.isEmpty() || node.now() < nextAtNanos) {
      return;
    }
    nextAtNanos = node.now() + node.timings.heartbeatNanos();
    send(peers);
  }

  /** Greets every peer now: this node has news for them, or needs their answers (rules B2, B3). */
  void greetAtOnce() {
    send(node.membership().peers());
  }

  private void send(Collection<Integer> peers) {
    VoteRequest greeting = VoteRequest.greeting(node.asking(), node.record.durable().term());
    peers.stream().sorted().forEach(peer -> node.send(peer, greeting));
  }
}

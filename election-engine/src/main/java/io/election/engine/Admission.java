package io.election.engine;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import io.election.api.transport.Refusal.Reason;
import io.election.api.transport.Sender;
import java.util.Locale;
import java.util.Optional;

/**
 * Who is listened to at all (rule T6). What is refused here has touched nothing: not a term, not a
 * vote, not a timer.
 */
final class Admission {

  private final NodeState node;

  Admission(NodeState node) {
    this.node = node;
  }

  /** Why a request must not be considered; empty if it may be. */
  Optional<Refusal> refuse(PeerRequest request) {
    // T8: what it says of this node's own record counts as its word, too.
    long term = Math.max(request.term(), request.recipient().term());
    return refuse(request.sender(), term);
  }

  /** Whether an answer really comes from the member that was asked, and may be considered. */
  boolean admits(int askedPeer, PeerResponse response, long term) {
    return response.sender().nodeId() == askedPeer && refuse(response.sender(), term).isEmpty();
  }

  private Optional<Refusal> refuse(Sender sender, long term) {
    Sender self = node.self;
    if (!sender.clusterId().equals(self.clusterId())) {
      return refusal(
          Reason.OTHER_CLUSTER,
          String.format(
              Locale.ROOT,
              "node %d belongs to cluster '%s', you to '%s'",
              self.nodeId(),
              self.clusterId(),
              sender.clusterId()));
    }
    if (!self.understands(sender)) {
      return refusal(
          Reason.UNKNOWN_PROTOCOL,
          String.format(
              Locale.ROOT,
              "node %d speaks protocol version %d and the one before, you %d",
              self.nodeId(),
              self.protocolVersion(),
              sender.protocolVersion()));
    }
    if (sender.nodeId() == self.nodeId()) {
      return refusal(
          Reason.NOT_A_MEMBER,
          String.format(
              Locale.ROOT,
              "node %d is the id of both sender and receiver; give each node its own id",
              self.nodeId()));
    }
    Configuration own = node.membership().configuration();
    if (own.isStrangerTo(sender.configuration())) {
      return Optional.of(
          new Refusal(
              node.answeringARival(),
              Reason.OTHER_CLUSTER,
              String.format(
                  Locale.ROOT,
                  "node %d belongs to a different cluster that is also called '%s' and had leaders of its own",
                  self.nodeId(),
                  self.clusterId())));
    }
    Member member = node.membership().member(sender.nodeId());
    if (member == null) {
      return refusal(
          Reason.NOT_A_MEMBER,
          String.format(
              Locale.ROOT,
              "node %d is not among the members that node %d knows",
              sender.nodeId(),
              self.nodeId()));
    }
    if (ConfigurationRule.isFromOtherFiles(own, sender.configuration())) {
      return refusal(
          Reason.OTHER_MEMBERS,
          String.format(
              Locale.ROOT,
              "node %d counts %s as members, node %d counts %s",
              sender.nodeId(),
              sender.configuration().idsInWords(),
              self.nodeId(),
              own.idsInWords()));
    }
    if (node.terms.isTooFar(sender.nodeId(), term, node.record.term())) {
      return refusal(
          Reason.TERM_TOO_FAR,
          String.format(
              Locale.ROOT,
              "term %d of node %d is further ahead of term %d than any cluster could have come",
              term,
              sender.nodeId(),
              node.record.term()));
    }
    return node.processes.hear(sender, member.directory(), node.now());
  }

  private Optional<Refusal> refusal(Reason reason, String detail) {
    return Optional.of(new Refusal(node.answering(), reason, detail));
  }
}

package io.election.client;

import io.election.api.internal.ConnectionFault;
import io.election.api.internal.HostNames;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.internal.http.StandIn;
import java.net.URI;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks the node at a learned or remembered address, or behind a member's host name, who it is
 * (rules K9, K21, K23). Another cluster may have that address, and would grant the same names.
 *
 * @param clusterId null if the client has not read it, as a member's client never does
 * @param first as whom the node is asked first
 * @param trusted as whom it is asked if it demands a login
 */
record ClusterCheck(
    URI url, @Nullable String clusterId, NodeAccess first, NodeAccess trusted, Duration patience) {

  /** A node that refuses to show its status also refuses a session, which is then tried. */
  void requireAtLearned(Route route) throws NodeException {
    if (clusterId == null) {
      return;
    }
    NodeReply reply = ask(route, status -> !isOfCluster(status));
    if (reply instanceof Answered node && !isOfCluster(node.status())) {
      throw failure("the node belongs to another cluster");
    }
    if (reply instanceof Unanswered silence && !isLoginRefused(reply)) {
      throw silence.failure();
    }
  }

  void requireAtRemembered(StandIn standIn) throws NodeException {
    Predicate<NodeStatus> isStranger = isStrangerUnless(status -> false);
    String objection = objectionTo(ask(Route.to(standIn), isStranger), isStranger);
    if (objection != null) {
      throw failure(
          ConnectionFault.UNKNOWN_HOST.words() + ", and the node at its last address " + objection);
    }
  }

  void requireAtFurther(Route route, MemberNames names) throws NodeException {
    Predicate<NodeStatus> isStranger =
        isStrangerUnless(status -> names.listsAnotherMember(url, status));
    NodeReply reply = ask(route, isStranger);
    String objection = objectionTo(reply, isStranger);
    boolean hasHost = reply instanceof Answered node && hasHost(node.status(), url);
    if (objection != null && !names.admitsAtFurtherAddress(url, hasHost)) {
      throw failure("the node " + objection);
    }
  }

  /**
   * Many clusters keep the default id, so the node must also have the host name.
   *
   * @param isKnown whether a status with another host name is a member's
   */
  private Predicate<NodeStatus> isStrangerUnless(Predicate<NodeStatus> isKnown) {
    return status -> !(isOfCluster(status) && (hasHost(status, url) || isKnown.test(status)));
  }

  /** Returns why the node is not taken for the member; null if it is. */
  private @Nullable String objectionTo(NodeReply reply, Predicate<NodeStatus> isStranger)
      throws NodeException {
    if (reply instanceof Answered node && isStranger.test(node.status())) {
      return "has another name or belongs to another cluster";
    }
    if (reply instanceof Unanswered silence && !isLoginRefused(reply)) {
      throw silence.failure();
    }
    // The members' secret opens sessions, but no protected status. Only our nodes accept it.
    return isLoginRefused(reply) && clusterId != null
        ? "does not show this client its status"
        : null;
  }

  /** At a member's usual address only the name counts, and a status that cannot be read passes. */
  void requireAdmitted(Route route, MemberNames names) throws NodeException {
    NodeReply reply =
        ask(route, status -> !hasHost(status, url) && !names.listsAnotherMember(url, status));
    if (reply instanceof Answered node && !names.admits(url, node.status())) {
      throw hasAnotherName(url);
    }
  }

  static NodeException hasAnotherName(URI url) {
    return new NodeException(
        url,
        NodeException.Problem.NO_ANSWER,
        "the node there has another name, and may belong to another cluster; check DNS");
  }

  /** A kept connection to a stranger would outlast the answer of DNS that has led there. */
  private NodeReply ask(Route route, Predicate<NodeStatus> isStranger) {
    NodeReply reply = new NodeClient(url, first, patience, true, route).askAndCloseIf(isStranger);
    return isLoginRefused(reply) && first.withholdsLoginAt(url) && !trusted.withholdsLoginAt(url)
        ? new NodeClient(url, trusted, patience, true, route).askAndCloseIf(isStranger)
        : reply;
  }

  private boolean isOfCluster(NodeStatus status) {
    return clusterId == null || clusterId.equals(status.clusterId());
  }

  /** Whether the node calls the host of this URL its own. */
  static boolean hasHost(NodeStatus status, URI url) {
    return status
        .member(status.nodeId())
        .map(NodeStatus.Member::address)
        .flatMap(address -> Survey.urlOfMember(address, url))
        .filter(own -> HostNames.areSame(own.getHost(), url.getHost()))
        .isPresent();
  }

  private static boolean isLoginRefused(NodeReply reply) {
    HttpRefusal refusal = reply instanceof Unanswered silence ? silence.failure().refusal() : null;
    return refusal != null && refusal.isOfLogin() && refusal.hasWords();
  }

  private NodeException failure(String reason) {
    return new NodeException(url, NodeException.Problem.NO_ANSWER, reason);
  }
}

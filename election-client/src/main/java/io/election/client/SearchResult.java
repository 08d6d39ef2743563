package io.election.client;

import io.election.client.NodeException.Problem;
import io.election.client.SearchDriver.Failed;
import io.election.client.SearchDriver.NotLeading;
import io.election.client.SearchDriver.Outcome;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The end of a search for the leader. Its failures name only addresses that the user gave.
 *
 * @param answer null if no leader has answered
 * @param outcomes the latest of each address that was asked, given addresses first
 */
record SearchResult<T>(@Nullable T answer, List<URI> given, Map<URI, Outcome<T>> outcomes) {

  /**
   * Returns the leader's answer, or else that of a node which does not lead.
   *
   * @throws NodeException if a leader is named and cannot be asked, or if no node has answered
   */
  T orFollowersAnswer() throws NodeException {
    if (answer != null) {
      return answer;
    }
    Optional<NodeException> ofLeader = failureOfNamedLeader();
    if (ofLeader.isPresent()) {
      throw given.contains(ofLeader.get().url()) ? ofLeader.get() : retold(ofLeader.get());
    }
    for (Outcome<T> outcome : outcomes.values()) {
      if (outcome instanceof NotLeading<T> follower) {
        return follower.value();
      }
    }
    throw failureOfAll();
  }

  /** The failure at the address that a node names as the leader's. */
  Optional<NodeException> failureOfNamedLeader() {
    for (Outcome<T> outcome : outcomes.values()) {
      if (outcome instanceof NotLeading<T> follower
          && follower.leader() != null
          && outcomes.get(follower.leader()) instanceof Failed<T> failed) {
        return Optional.of(failed.failure());
      }
    }
    return Optional.empty();
  }

  /**
   * Tells a failure at a learned address as one of a given address. It is never a refused login:
   * the login may not have been sent, and anybody may listen there.
   */
  NodeException retold(NodeException failure) {
    URI url =
        given.stream()
            .filter(each -> outcomes.get(each) instanceof NotLeading)
            .findFirst()
            .orElse(given.get(0));
    String cause =
        failure.problem() == Problem.LOGIN_REFUSED
            ? "does not accept this client (it has other logins, or its host was not named and got none)"
            : "cannot be asked from here ("
                + failure.reason().replace(failure.url().getRawAuthority(), "its address")
                + ")";
    return new NodeException(
        url,
        failure.problem() == Problem.NO_ANSWER ? Problem.NO_ANSWER : Problem.FAILED,
        "the leader is at another address, and "
            + cause
            + "; give the URL of every member, or of a balancer in front of all");
  }

  private NodeException failureOfAll() {
    List<NodeException> all =
        outcomes.values().stream().map(outcome -> ((Failed<T>) outcome).failure()).toList();
    List<NodeException> failures =
        all.stream().filter(failure -> given.contains(failure.url())).toList();
    if (failures.isEmpty()) {
      return all.isEmpty()
          ? new NodeException(given.get(0), Problem.NO_ANSWER, "no answer")
          : retold(all.get(0));
    }
    for (NodeException failure : all) {
      if (failure.problem() == Problem.LOGIN_REFUSED) {
        return given.contains(failure.url()) ? failure : retold(failure);
      }
    }
    NodeException first = failures.get(0);
    return new NodeException(
        first.url(),
        first.problem(),
        first.reason()
            + failures.stream()
                .skip(1)
                .map(other -> "; " + other.getMessage())
                .collect(Collectors.joining()));
  }
}

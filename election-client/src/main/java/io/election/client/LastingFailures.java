package io.election.client;

import io.election.api.internal.ConnectionFault;
import io.election.client.NodeException.Problem;
import io.election.client.SearchDriver.Failed;
import io.election.client.SearchDriver.Outcome;
import io.election.client.internal.http.NodeFailure;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives the failed searches of one outage the same words, so that a client logs its cause once
 * (rule E2). Searches differ in the addresses that they ask, and in how long they wait. Not safe
 * for use by several threads.
 */
final class LastingFailures {

  private final Map<URI, NodeException> latest = new HashMap<>();

  /** Replaces repeated failures by the first of their kind, and adds the addresses not asked. */
  <T> void settle(Map<URI, Outcome<T>> outcomes) {
    if (!outcomes.values().stream().allMatch(LastingFailures::isUnanswered)) {
      latest.clear();
      return;
    }
    outcomes.forEach(
        (url, outcome) ->
            latest.merge(
                url,
                ((Failed<T>) outcome).failure(),
                (first, next) -> kindOf(first).equals(kindOf(next)) ? first : next));
    latest.forEach((url, failure) -> outcomes.put(url, new Failed<>(failure)));
  }

  private static boolean isUnanswered(Outcome<?> outcome) {
    return outcome instanceof Failed<?> failed && failed.failure().problem() == Problem.NO_ANSWER;
  }

  /** One fault shows in two ways, depending on whether the search or its attempt ends first. */
  private static String kindOf(NodeException failure) {
    ConnectionFault fault = NodeFailure.faultOf(failure);
    if (fault == ConnectionFault.SILENCE || fault == ConnectionFault.NO_CONNECTION) {
      return "silence";
    }
    boolean isOfDns = fault == ConnectionFault.SLOW_DNS || fault == ConnectionFault.UNKNOWN_HOST;
    return isOfDns ? "DNS" : failure.reason();
  }
}

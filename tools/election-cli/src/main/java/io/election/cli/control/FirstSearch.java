package io.election.cli.control;

import io.election.client.ClusterClient;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply;
import io.election.client.NodeReply.Unanswered;
import io.election.client.Survey;

/** The search for the leader with which a command begins. */
public final class FirstSearch {

  private FirstSearch() {}

  /**
   * Searches once more if no node has answered. On a busy machine, the first connection of a new
   * JVM can outlast a search, above all with TLS.
   */
  public static Survey in(ClusterClient cluster) throws NodeException, InterruptedException {
    Survey first = cluster.findLeader();
    if (!isSilence(first)) {
      return first;
    }
    Survey second = cluster.findLeader();
    // A search among silent nodes is slower, so the second one may not reach all of them.
    return isSilence(second) ? first : second;
  }

  private static boolean isSilence(Survey survey) {
    return survey.replies().stream().allMatch(FirstSearch::isSilence);
  }

  private static boolean isSilence(NodeReply reply) {
    return reply instanceof Unanswered unanswered
        && unanswered.failure().problem() == Problem.NO_ANSWER;
  }
}

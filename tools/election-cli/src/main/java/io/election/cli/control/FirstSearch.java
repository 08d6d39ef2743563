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
    Survey survey = cluster.findLeader();
    return survey.replies().stream().allMatch(FirstSearch::isSilence)
        ? cluster.findLeader()
        : survey;
  }

  private static boolean isSilence(NodeReply reply) {
    return reply instanceof Unanswered unanswered
        && unanswered.failure().problem() == Problem.NO_ANSWER;
  }
}

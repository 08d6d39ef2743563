package org.acme;

import io.election.api.Leadership;
import io.election.client.ClusterClient;
import io.election.client.ElectionClient;
import io.election.client.NamedElectionEvents;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeEvents;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/** Asks and watches the node that its argument names, and wins an election there. */
public final class OnCluster {

  private OnCluster() {}

  public static void main(String[] arguments) throws Exception {
    URI url = URI.create(arguments[0]);
    NodeClient node = NodeClient.of(url);
    show(ClusterClient.of(List.of(url), NodeAccess.ANONYMOUS).findLeader());
    show(node.election("billing"));
    try (NodeEvents events = node.events();
        NamedElectionEvents names = node.electionEvents("")) {
      show(events.next());
      show(names.next());
    }
    try (ElectionClient client = ElectionClient.connect(arguments[0]).open()) {
      Leadership leadership =
          client.election("billing").awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
      System.out.println("won with token " + leadership.term());
    }
  }

  /** Calls {@code hashCode}, {@code equals} and {@code toString}. */
  private static void show(Object answer) {
    System.out.println(new HashSet<>(List.of(answer, answer)) + " " + answer.equals(new Object()));
  }
}

package org.acme;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.client.ElectionClient;
import io.election.client.NodeClient;
import io.election.engine.loop.Container;
import java.net.URI;

/**
 * Uses the types of Jackson and {@code Container}, which released signatures of the client have.
 */
public final class WithJackson {

  private WithJackson() {}

  public static void main(String[] arguments) throws Exception {
    ElectionClient.connect(arguments[0]).container(Container.NONE);
    ObjectNode json = NodeClient.of(URI.create(arguments[0])).election("billing").json();
    System.out.println("won with token " + json.get("token").asLong());
  }
}

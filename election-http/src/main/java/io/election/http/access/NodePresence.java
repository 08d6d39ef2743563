package io.election.http.access;

import io.election.api.Engine;
import io.election.http.json.Problem;
import io.quarkus.runtime.LaunchMode;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.config.Config;

/**
 * Whether there is a node in this process. An application that is only a client of a cluster, or of
 * another engine, has none, though the endpoints of one were built into it.
 */
@ApplicationScoped
public class NodePresence {

  static final Problem NO_NODE =
      new Problem(
          404,
          "this application has no node: election.client.urls or election.engine selects another source of leadership");

  private final boolean isHere;
  private final boolean isReplacedByEngine;

  /** A node has an id, but needs none in dev mode and in tests. */
  NodePresence(Config config) {
    isReplacedByEngine = isOnOtherEngine(config);
    isHere =
        !isReplacedByEngine
            && (LaunchMode.current() != LaunchMode.NORMAL
                || isSet(config, "node.id")
                || !isSet(config, "election.client.urls"));
  }

  private static boolean isOnOtherEngine(Config config) {
    return isSet(config, "election.engine")
        && !Engine.RAFT
            .name()
            .equalsIgnoreCase(config.getConfigValue("election.engine").getValue().strip());
  }

  private static boolean isSet(Config config, String key) {
    // One that refers to what is missing is told of elsewhere.
    String value = config.getConfigValue(key).getValue();
    return value != null && !value.isBlank();
  }

  /** Whether there is one. */
  public boolean isHere() {
    return isHere;
  }

  /** Whether another engine than ours decides who leads, as {@code election.engine} says. */
  boolean isReplacedByEngine() {
    return isReplacedByEngine;
  }
}

package io.election.cli.watch;

import io.election.client.NodeEvents.NodeEvent;
import java.net.URI;

/** Something about one node, in the order in which it was heard. */
sealed interface NodeNews {

  URI url();

  /** It answers, and what happens to it will be told from here on. */
  record Connected(URI url, int nodeId) implements NodeNews {}

  /**
   * It does not answer, or not any more.
   *
   * @param reason why, in a few words for people
   */
  record Disconnected(URI url, String reason) implements NodeNews {}

  /** It told an event of its own. */
  record Told(URI url, int nodeId, NodeEvent event) implements NodeNews {}
}

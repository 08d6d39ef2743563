package io.election.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * What the leader of a cluster tells of its named elections: first each as it is, then each that
 * has another holder than before. One thread reads; any may close, which ends the reading at once.
 */
public final class NamedElectionEvents implements AutoCloseable {

  private final EventReader events;
  private final Queue<NamedElectionStatus> waiting = new ArrayDeque<>();

  NamedElectionEvents(EventReader events) {
    this.events = events;
  }

  /**
   * Waits for the next one.
   *
   * @return null at the end of the stream: this node leads no more
   * @throws NodeException if the stream broke
   */
  public @Nullable NamedElectionStatus next() throws NodeException {
    while (waiting.isEmpty()) {
      EventReader.Event event = events.next();
      if (event == null) {
        return null;
      }
      ObjectNode json = NodeJson.withNames(event.data().getBytes(StandardCharsets.UTF_8));
      switch (event.name()) {
        case "elections" ->
            json.path("elections")
                .forEach(each -> waiting.add(NamedElectionStatus.of((ObjectNode) each)));
        case "election-changed" -> waiting.add(NamedElectionStatus.of(json));
        default -> {
          // An event of a later version.
        }
      }
    }
    return waiting.remove();
  }

  /** Breaks the connection off. */
  @Override
  public void close() {
    events.close();
  }
}

package io.election.client;

import io.election.api.json.JsonValue;
import io.election.client.internal.http.NodeJson;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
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
      Batch batch = nextBatch();
      if (batch == null) {
        return null;
      }
      waiting.addAll(batch.elections());
    }
    return waiting.remove();
  }

  /**
   * The elections of one event: a page of the present state, or one change.
   *
   * @param unknownFor null unless this is the last page of the present state. Then a name that no
   *     page had is free, or, if this is not zero, may be reasserted by its holder for so long
   */
  public record Batch(List<NamedElectionStatus> elections, @Nullable Duration unknownFor) {}

  /**
   * Waits for the next event. A reader uses either this or {@link #next}.
   *
   * @return null at the end of the stream: this node leads no more
   * @throws NodeException if the stream broke
   */
  public @Nullable Batch nextBatch() throws NodeException {
    EventReader.Event event;
    while ((event = events.next()) != null) {
      JsonValue json = NodeJson.object(event.data());
      // Any other event is of a later version.
      if (event.name().equals("election-changed")) {
        return new Batch(List.of(NamedElectionStatus.of(json)), null);
      } else if (event.name().equals("elections")) {
        return new Batch(
            json.get("elections").elements().stream().map(NamedElectionStatus::of).toList(),
            json.get("next").isNull()
                ? Duration.ofMillis(NodeJson.numberOrZero(json, "inheritingMs"))
                : null);
      }
    }
    return null;
  }

  /** Breaks the connection off. */
  @Override
  public void close() {
    events.close();
  }
}

package io.election.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.Leader;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the leader of a cluster knows of one named election.
 *
 * @param state {@code HELD}, {@code FREE}, or {@code UNKNOWN} shortly after a new leader has taken
 *     over
 * @param holder who leads it, with the token as its term; null if nobody is known to
 * @param waiting how many others want to
 * @param json the whole answer
 */
public record NamedElectionStatus(
    String name, String state, @Nullable Leader holder, int waiting, ObjectNode json) {

  static NamedElectionStatus of(ObjectNode json) {
    JsonNode holder = json.path("holder");
    return new NamedElectionStatus(
        json.path("name").asText(),
        NodeJson.printable(json.path("state").asText()),
        holder.isObject()
            ? new Leader(
                NodeJson.printable(holder.path("name").asText()),
                NodeJson.printable(holder.path("address").asText("")),
                json.path("token").asLong(),
                instant(json.path("since").asText()))
            : null,
        json.path("waiting").asInt(),
        json);
  }

  /** A change does not say since when: that is now. */
  private static Instant instant(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException noTime) {
      return Instant.now();
    }
  }

  Optional<Leader> leader() {
    return Optional.ofNullable(holder);
  }
}

package io.election.http.named;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.named.Client;
import io.election.api.named.ElectionChange;
import io.election.api.named.Hold;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Election.State;
import io.election.api.named.Numbered;
import io.election.api.named.SessionEvent;
import io.election.http.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes what is answered about named elections. Its names and their order are promised. */
public final class AnswerWriter {

  private AnswerWriter() {}

  /** How a script's candidacy for this name stands. */
  public static ObjectNode candidature(String name, NamedResponse.Candidature standing) {
    Hold held = standing.held();
    ObjectNode json =
        Json.object()
            .put("name", name)
            .put("isLeader", held != null)
            .put("term", standing.term())
            .put("token", held == null ? null : String.valueOf(held.token()))
            .put("ticket", held == null ? null : held.ticket())
            .put("leaseMs", standing.leaseMillis())
            .put("position", standing.position());
    return putClient(json, "id", standing.holder());
  }

  /** The beginning of an incarnation, and what was said of names that the session led before. */
  public static ObjectNode attached(
      NamedResponse.Attached attached, NamedResponse.@Nullable KeptAlive claims) {
    ObjectNode json =
        Json.object()
            .put("term", Numbered.term(attached.incarnation()))
            .put("incarnation", String.valueOf(attached.incarnation()))
            .put("leaseMs", attached.leaseMillis())
            .put("phase", attached.inheritingMillis() > 0 ? "INHERITING" : "SERVING")
            .put("inheritingMs", attached.inheritingMillis());
    ArrayNode kept = json.putArray("kept");
    ArrayNode refused = json.putArray("refused");
    long event = 0;
    for (SessionEvent told : claims == null ? List.<SessionEvent>of() : claims.events()) {
      if (told instanceof SessionEvent.Kept one) {
        kept.add(one.name());
      } else if (told instanceof SessionEvent.Lost one) {
        refused.add(one.name());
      } else {
        // What is granted is told by the next keep-alive.
        break;
      }
      event++;
    }
    json.put("event", event);
    return attached.extensionMillis() == 0
        ? json
        : json.put("extensionMs", attached.extensionMillis());
  }

  /** What a session is told when it is renewed. */
  public static ObjectNode keptAlive(NamedResponse.KeptAlive answer) {
    ObjectNode json = Json.object().put("op", answer.applied()).put("event", answer.firstEvent());
    ArrayNode events = json.putArray("events");
    answer.events().forEach(event -> events.add(event(event)));
    return json;
  }

  private static ObjectNode event(SessionEvent event) {
    return switch (event) {
      case SessionEvent.Granted(Hold hold) ->
          event("GRANTED", hold.name(), hold.token())
              .put("wish", hold.wish())
              .put("ticket", hold.ticket());
      case SessionEvent.Kept(String name, long token) -> event("KEPT", name, token);
      case SessionEvent.Lost(String name, long token) -> event("LOST", name, token);
    };
  }

  private static ObjectNode event(String kind, String name, long token) {
    return Json.object().put("event", kind).put("name", name).put("token", String.valueOf(token));
  }

  /** One election. */
  public static ObjectNode election(NamedResponse.Election election) {
    boolean isHeld = election.state() == State.HELD;
    return state(election.name(), election.state(), election.holder(), election.token())
        .put(
            "since",
            isHeld
                ? Instant.now()
                    .minusMillis(election.heldForMillis())
                    .truncatedTo(ChronoUnit.MILLIS)
                    .toString()
                : null)
        .put("waiting", election.waiting());
  }

  /** One that has another holder than before, or none. */
  public static ObjectNode change(ElectionChange change) {
    return state(
        change.name(),
        change.holder() == null ? State.FREE : State.HELD,
        change.holder(),
        change.token());
  }

  private static ObjectNode state(String name, State state, @Nullable Client holder, long token) {
    ObjectNode json = Json.object().put("name", name).put("state", state.name());
    return putClient(json, "name", holder)
        .put("token", token == Numbered.NONE ? null : String.valueOf(token));
  }

  /**
   * Some elections.
   *
   * @param limit how many there are at most; if there are so many, more may come
   */
  public static ObjectNode elections(NamedResponse.Elections page, int limit) {
    List<NamedResponse.Election> elections = page.elections();
    ObjectNode json = Json.object();
    ArrayNode array = json.putArray("elections");
    elections.forEach(election -> array.add(election(election)));
    return json.setAll(afterElections(page, limit));
  }

  /** The fields of {@link #elections} that follow the array. */
  public static ObjectNode afterElections(NamedResponse.Elections page, int limit) {
    List<NamedResponse.Election> elections = page.elections();
    return Json.object()
        .put("next", elections.size() < limit ? null : elections.get(elections.size() - 1).name())
        .put("names", page.names())
        .put("inheritingMs", page.inheritingMillis());
  }

  /** A script calls itself by an id, everybody else by a name. */
  private static ObjectNode putClient(ObjectNode json, String called, @Nullable Client holder) {
    if (holder == null) {
      return json.putNull("holder");
    }
    json.putObject("holder").put(called, holder.name()).put("address", holder.address());
    return json;
  }
}

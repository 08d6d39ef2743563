package io.election.client.internal.http;

import static io.election.client.internal.http.NodeJson.number;

import io.election.api.json.JsonValue;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Attach;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a session says and hears, as it stands on the wire. Names go through unchanged, so nothing
 * of it is for a terminal but {@link #refusal}.
 */
public final class SessionJson {

  private SessionJson() {}

  /** Where a session's requests go. */
  public static String path(NamedRequest request) {
    return switch (request) {
      case NamedRequest.Browse browse -> BrowseJson.path(browse);
      case Attach attach -> path(attach.session()) + "/attach";
      case KeepAlive keepAlive -> path(keepAlive.session()) + "/keep-alive";
      case NamedRequest.Detach detach -> path(detach.session());
      case NamedRequest.Candidacy _,
          NamedRequest.Resignation _,
          NamedRequest.Show _,
          NamedRequest.Revoke _ ->
          throw new IllegalArgumentException(
              "a session sends no " + request.getClass().getSimpleName());
    };
  }

  /** Where the WebSocket of a session is opened. */
  public static String streamPath(KeepAlive keepAlive) {
    return path(keepAlive.session()) + "/stream";
  }

  private static String path(UUID session) {
    return "/named/v1/sessions/" + session;
  }

  /** What they say; null for one that says nothing. */
  public static @Nullable JsonValue write(NamedRequest request) {
    if (request instanceof Attach attach) {
      return JsonValue.object(
          "op",
          attach.number(),
          "ttlMs",
          attach.ttlMillis(),
          "client",
          JsonValue.object("name", attach.client().name(), "address", attach.client().address()),
          "pendingNames",
          attach.pendingNames());
    } else if (request instanceof KeepAlive keepAlive) {
      return JsonValue.object(
          "incarnation",
          String.valueOf(keepAlive.incarnation()),
          "op",
          keepAlive.firstOperation(),
          "ops",
          keepAlive.operations().stream().map(SessionJson::write).toList(),
          "ackEvent",
          keepAlive.acknowledged(),
          "waitMs",
          keepAlive.waitMillis());
    }
    return null;
  }

  private static JsonValue write(Operation operation) {
    return switch (operation) {
      case Operation.Want(Wish wish) ->
          JsonValue.object(
              "op",
              "WISH",
              "wish",
              wish.number(),
              "name",
              wish.name(),
              "priority",
              wish.priority(),
              "ageMs",
              wish.ageMillis());
      case Operation.Withdraw(long wish) -> JsonValue.object("op", "WITHDRAW", "wish", wish);
      case Operation.Reassert(Hold hold) ->
          JsonValue.object(
              "op",
              "REASSERT",
              "name",
              hold.name(),
              "wish",
              hold.wish(),
              "token",
              String.valueOf(hold.token()),
              "ticket",
              hold.ticket());
      case Operation.Release(String name, long token) ->
          JsonValue.object("op", "RELEASE", "name", name, "token", String.valueOf(token));
    };
  }

  /**
   * What a node did, which has answered 200.
   *
   * @throws IllegalArgumentException if that is not understood
   */
  public static NamedResponse read(NamedRequest request, byte[] body) {
    if (request instanceof NamedRequest.Browse) {
      return BrowseJson.read(body);
    }
    if (request instanceof NamedRequest.Detach) {
      return new NamedResponse.Ended();
    }
    return read(request, JsonValue.parse(body));
  }

  /** The same for an attach or a keep-alive whose answer is parsed already. */
  public static NamedResponse read(NamedRequest request, JsonValue json) {
    if (request instanceof Attach) {
      return new NamedResponse.Attached(
          number(json, "incarnation"),
          number(json, "leaseMs"),
          number(json, "inheritingMs"),
          null,
          NodeJson.numberOrZero(json, "extensionMs"));
    }
    return new NamedResponse.KeptAlive(
        number(json, "op"),
        number(json, "event"),
        json.get("events").elements().stream().map(SessionJson::event).toList());
  }

  private static SessionEvent event(JsonValue json) {
    String name = json.get("name").text();
    long token = number(json, "token");
    String kind = NodeJson.printable(json.get("event"));
    return switch (kind) {
      case "GRANTED" ->
          new SessionEvent.Granted(
              new Hold(name, number(json, "wish"), token, json.get("ticket").text()));
      case "KEPT" -> new SessionEvent.Kept(name, token);
      case "LOST" -> new SessionEvent.Lost(name, token);
      default -> throw new IllegalArgumentException("an unknown event: " + kind);
    };
  }

  /**
   * Why a node has not done it.
   *
   * @return null if it is no answer to a session's request
   */
  public static NamedResponse.@Nullable Refused refusal(JsonValue problem) {
    for (Reason reason : Reason.values()) {
      if (reason.name().equals(problem.get("reason").text())) {
        return new NamedResponse.Refused(
            reason,
            NodeJson.printable(problem.get("detail")),
            NodeJson.numberOrZero(problem, "term"),
            NodeJson.numberOrZero(problem, "retryMs"));
      }
    }
    return null;
  }
}

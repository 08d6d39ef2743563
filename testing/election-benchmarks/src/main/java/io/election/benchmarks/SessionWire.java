package io.election.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Attach;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import io.vertx.core.http.WebSocketConnectOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of a session, with the fields that the Java client sends. No name needs escapes. */
final class SessionWire {

  private static final String SESSIONS = "/named/v1/sessions/";
  private static final ObjectMapper JSON = new ObjectMapper();

  private SessionWire() {}

  static String path(NamedRequest request) {
    return request instanceof KeepAlive keepAlive
        ? SESSIONS + keepAlive.session() + "/keep-alive"
        : SESSIONS + ((Attach) request).session() + "/attach";
  }

  static WebSocketConnectOptions stream(URI url, KeepAlive keepAlive) {
    return new WebSocketConnectOptions()
        .setHost(url.getHost())
        .setPort(url.getPort())
        .setURI(SESSIONS + keepAlive.session() + "/stream")
        .setAllowOriginHeader(false);
  }

  static String write(NamedRequest request) {
    StringBuilder json = new StringBuilder();
    if (request instanceof Attach attach) {
      json.append("{\"op\":").append(attach.number());
      json.append(",\"ttlMs\":").append(attach.ttlMillis());
      json.append(",\"pendingNames\":").append(attach.pendingNames());
      json.append(",\"client\":{\"name\":\"").append(attach.client().name());
      return json.append("\",\"address\":\"\"}}").toString();
    }
    KeepAlive keepAlive = (KeepAlive) request;
    json.append("{\"incarnation\":\"").append(keepAlive.incarnation());
    json.append("\",\"op\":").append(keepAlive.firstOperation()).append(",\"ops\":[");
    String comma = "";
    for (Operation operation : keepAlive.operations()) {
      write(operation, json.append(comma));
      comma = ",";
    }
    json.append("],\"ackEvent\":").append(keepAlive.acknowledged());
    return json.append(",\"waitMs\":").append(keepAlive.waitMillis()).append('}').toString();
  }

  private static void write(Operation operation, StringBuilder json) {
    switch (operation) {
      case Operation.Want(Wish wish) -> {
        json.append("{\"op\":\"WISH\",\"wish\":").append(wish.number());
        json.append(",\"name\":\"").append(wish.name());
        json.append("\",\"priority\":0,\"ageMs\":").append(wish.ageMillis()).append('}');
      }
      case Operation.Reassert(Hold hold) -> {
        json.append("{\"op\":\"REASSERT\",\"name\":\"").append(hold.name());
        json.append("\",\"wish\":").append(hold.wish());
        json.append(",\"token\":\"").append(hold.token());
        json.append("\",\"ticket\":\"").append(hold.ticket()).append("\"}");
      }
      case Operation.Release release -> {
        json.append("{\"op\":\"RELEASE\",\"name\":\"").append(release.name());
        json.append("\",\"token\":\"").append(release.token()).append("\"}");
      }
      case Operation.Withdraw(long wish) ->
          json.append("{\"op\":\"WITHDRAW\",\"wish\":").append(wish).append('}');
    }
  }

  static JsonNode parse(String text) {
    return parse(text.getBytes(StandardCharsets.UTF_8));
  }

  static JsonNode parse(byte[] text) {
    try {
      return JSON.readTree(text);
    } catch (IOException noJson) {
      throw new UncheckedIOException(noJson);
    }
  }

  /** Returns null for a problem that has no reason of named elections. */
  static @Nullable NamedResponse read(NamedRequest request, JsonNode answer) {
    if (answer.has("status")) {
      return answer.has("reason")
          ? new NamedResponse.Refused(
              Reason.valueOf(answer.path("reason").asText()), answer.path("detail").asText(), 0, 0)
          : null;
    }
    if (request instanceof Attach) {
      return new NamedResponse.Attached(
          answer.path("incarnation").asLong(),
          answer.path("leaseMs").asLong(),
          answer.path("inheritingMs").asLong(),
          null,
          answer.path("extensionMs").asLong());
    }
    List<SessionEvent> events = new ArrayList<>();
    answer.path("events").forEach(event -> events.add(event(event)));
    return new NamedResponse.KeptAlive(
        answer.path("op").asLong(), answer.path("event").asLong(), events);
  }

  private static SessionEvent event(JsonNode event) {
    String name = event.path("name").asText();
    long token = Long.parseLong(event.path("token").asText());
    return switch (event.path("event").asText()) {
      case "GRANTED" ->
          new SessionEvent.Granted(
              new Hold(name, event.path("wish").asLong(), token, event.path("ticket").asText()));
      case "KEPT" -> new SessionEvent.Kept(name, token);
      default -> new SessionEvent.Lost(name, token);
    };
  }
}

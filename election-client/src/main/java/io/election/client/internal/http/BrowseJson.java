package io.election.client.internal.http;

import io.election.api.json.JsonValue;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest.Browse;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Election.State;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** A page of named elections, as it stands on the wire. Nodes of every version serve it. */
final class BrowseJson {

  private BrowseJson() {}

  static String path(Browse request) {
    return "/elections?prefix="
        + encoded(request.prefix())
        + "&after="
        + encoded(request.after())
        + "&limit="
        + request.limit();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Reads the body of an answer with the status 200.
   *
   * @throws IllegalArgumentException if it is not such a page
   */
  static NamedResponse.Elections read(byte[] body) {
    JsonValue page = JsonValue.parse(body);
    if (!page.get("elections").isArray()) {
      throw new IllegalArgumentException("there is no list of elections");
    }
    Instant now = Instant.now();
    return new NamedResponse.Elections(
        page.get("elections").elements().stream().map(each -> election(each, now)).toList(),
        (int) NodeJson.number(page, "names"),
        NodeJson.number(page, "inheritingMs"));
  }

  private static NamedResponse.Election election(JsonValue json, Instant now) {
    JsonValue holder = json.get("holder");
    return new NamedResponse.Election(
        json.get("name").text(),
        State.valueOf(json.get("state").text()),
        holder.isObject()
            ? new Client(holder.get("name").text(), holder.get("address").text())
            : null,
        NodeJson.numberOrZero(json, "token"),
        holder.isObject() ? millisSince(json.get("since").text(), now) : 0,
        (int) NodeJson.numberOrZero(json, "waiting"));
  }

  private static long millisSince(String time, Instant now) {
    try {
      return Math.max(0, Duration.between(Instant.parse(time), now).toMillis());
    } catch (DateTimeParseException noTime) {
      return 0;
    }
  }
}

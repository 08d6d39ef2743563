package io.election.client;

import io.election.api.json.JsonValue;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Turns the answer of {@code GET /election/csrf} into the headers of one action. */
final class CsrfHeaders {

  private CsrfHeaders() {}

  /**
   * Returns the token and the cookies that it belongs to, or nothing if the answer has no token.
   */
  static Map<String, String> of(JsonValue offer, HttpURLConnection answered) {
    String header = offer.get("header").text();
    String token = offer.get("token").text();
    if (!header.matches("[\\w-]+") || !token.matches("\\p{Graph}+")) {
      return Map.of();
    }
    Map<String, String> cookies = new LinkedHashMap<>();
    for (int line = 0; answered.getHeaderField(line) != null; line++) {
      if ("Set-Cookie".equalsIgnoreCase(answered.getHeaderFieldKey(line))) {
        String cookie = answered.getHeaderField(line).split(";", 2)[0];
        // A login can replace a cookie within one answer.
        cookies.put(cookie.split("=", 2)[0], cookie);
      }
    }
    Map<String, String> headers = new LinkedHashMap<>(Map.of(header, token));
    if (!cookies.isEmpty()) {
      headers.put("Cookie", String.join("; ", cookies.values()));
    }
    return headers;
  }
}

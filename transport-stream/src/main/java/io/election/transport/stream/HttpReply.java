package io.election.transport.stream;

import io.election.api.json.JsonValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A response of a member's own listener. The connection ends after it.
 *
 * @param headers whole lines, each with its CR LF
 * @param json the body
 */
record HttpReply(int status, String headers, String json) {

  static HttpReply json(int status, String json) {
    return new HttpReply(status, "", json).with("Content-Type", "application/json");
  }

  /** An error in the form of RFC 9457, as {@code node.jar} sends it. */
  static HttpReply problem(int status, String detail) {
    return of(status, JsonValue.object("detail", detail));
  }

  /** A result if the status is 200, and otherwise an error with these fields. */
  static HttpReply of(int status, JsonValue fields) {
    if (status == 200) {
      return json(status, fields.toString());
    }
    JsonValue json = JsonValue.object("status", status, "title", title(status)).with(fields);
    return new HttpReply(status, "", json.toString())
        .with("Content-Type", "application/problem+json");
  }

  HttpReply with(String name, Object value) {
    return new HttpReply(status, headers + name + ": " + value + "\r\n", json);
  }

  ByteBuffer toBytes(boolean withBody) {
    String head =
        String.join(
            "\r\n",
            "HTTP/1.1 " + status + " " + title(status),
            headers + "Cache-Control: no-store",
            "Content-Length: " + json.getBytes(StandardCharsets.UTF_8).length,
            "Connection: close",
            "\r\n");
    return StandardCharsets.UTF_8.encode(withBody ? head + json : head);
  }

  private static String title(int status) {
    return switch (status) {
      case 200 -> "OK";
      case 401 -> "Unauthorized";
      case 403 -> "Forbidden";
      case 404 -> "Not Found";
      case 409 -> "Conflict";
      case 412 -> "Precondition Failed";
      case 421 -> "Misdirected Request";
      case 426 -> "Upgrade Required";
      case 503 -> "Service Unavailable";
      case 504 -> "Gateway Timeout";
      default -> "Bad Request";
    };
  }
}

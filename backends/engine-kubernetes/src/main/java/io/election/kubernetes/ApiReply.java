package io.election.kubernetes;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.lease.LeaseException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/**
 * An answer of the API server.
 *
 * @param retryAfter the header of that name; empty if there is none
 * @param route the end of a message that names the proxy; empty without one
 */
record ApiReply(int status, String retryAfter, String body, String route) {

  private static final String USUAL_RIGHTS =
      "the service account needs get, create and update on leases";

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int LONGEST_MESSAGE = 500;

  /** The API server asks for 32 seconds at most. A proxy must not stop the elections for hours. */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern SECONDS = Pattern.compile("\\d{1,18}");
  private static final Pattern LINE_BREAKS = Pattern.compile("[\\s\\p{Cntrl}]+");
  private static final Pattern OBJECT =
      Pattern.compile("(?:leases|Lease)(?:\\.coordination\\.k8s\\.io)? \"[^\"]*\"");

  boolean isSuccess() {
    return status / 100 == 2;
  }

  /** A new copy of the body; empty if the body is not a JSON object. */
  ObjectNode json() {
    try {
      return JSON.readTree(body) instanceof ObjectNode object ? object : JSON.createObjectNode();
    } catch (JsonProcessingException notJson) {
      return JSON.createObjectNode();
    }
  }

  /** A new copy of the stored Lease in the body. Any other answer is a failure. */
  ObjectNode lease(String namespace, String object) throws LeaseException {
    if (!isSuccess()) {
      throw new LeaseException(refusal(namespace, object), null);
    }
    ObjectNode lease = json();
    if (LeaseFormat.version(lease).isEmpty()) {
      throw new LeaseException(
          "the answer of Kubernetes is not a Lease; check the address of the API server", null);
    }
    return lease;
  }

  /** For how long the server wants no further request; zero or less if it does not say so. */
  Duration pause(Instant now) {
    if (retryAfter.isEmpty() || (status != TOO_MANY_REQUESTS && status < HTTP_INTERNAL_ERROR)) {
      return Duration.ZERO;
    }
    try {
      Duration pause =
          SECONDS.matcher(retryAfter).matches()
              ? Duration.ofSeconds(Long.parseLong(retryAfter))
              : Duration.between(
                  now, DateTimeFormatter.RFC_1123_DATE_TIME.parse(retryAfter, Instant::from));
      return pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
    } catch (DateTimeParseException unreadable) {
      return Duration.ZERO;
    }
  }

  /** One line that says why the request failed, with the server's own message. */
  String refusal(String namespace) {
    return describe(namespace, "Lease objects", USUAL_RIGHTS);
  }

  /** The same with another remedy for a missing right. */
  String refusalWith(String namespace, String remedy) {
    return describe(namespace, "Lease objects", remedy);
  }

  /** The same for a request about one Lease, whose name a Role or a policy may have to allow. */
  String refusal(String namespace, String object) {
    return describe(namespace, "the Lease " + object, USUAL_RIGHTS);
  }

  private String describe(String namespace, String subject, String remedy) {
    String message = message();
    String quoted = message.isEmpty() ? "" : ": " + message;
    if (!route.isEmpty() && json().isEmpty()) {
      // The API server explains its refusals in JSON, so this one may be the proxy's.
      return "a request to Kubernetes fails with status " + status + route;
    }
    if (status == HTTP_UNAUTHORIZED) {
      return "Kubernetes does not accept the login; the token of the service account is missing,"
          + " wrong or expired";
    }
    if (status == HTTP_NOT_FOUND && message.startsWith("namespaces ")) {
      return "Kubernetes has no namespace "
          + namespace
          + quoted
          + "; name one with quarkus.kubernetes-client.namespace, or in the client's Config";
    }
    if (status == TOO_MANY_REQUESTS) {
      return "Kubernetes asks for fewer requests, with status " + status + quoted;
    }
    if (status >= HTTP_INTERNAL_ERROR) {
      return "Kubernetes fails with status " + status + quoted;
    }
    return "Kubernetes refuses to read or write "
        + subject
        + ", with status "
        + status
        + quoted
        + (lacksPermission() ? "; " + remedy : "");
  }

  /** Quotas and admission answer with 403, too. */
  boolean lacksPermission() {
    return status == HTTP_FORBIDDEN
        && (message().isEmpty() || message().contains(" resource \"leases\" in API group "));
  }

  /** Without the name of the Lease, so that a failure of the whole server is logged once. */
  private String message() {
    String message = json().path("message").asText("");
    String line = LINE_BREAKS.matcher(message).replaceAll(" ").strip();
    String general = OBJECT.matcher(line).replaceAll("the Lease");
    return general.substring(0, Math.min(general.length(), LONGEST_MESSAGE));
  }
}

package io.election.client;

import io.election.api.internal.ClusterIdentity;
import io.election.api.internal.ConnectionFault;
import io.election.api.json.JsonValue;
import io.election.client.NodeException.Problem;
import io.election.client.internal.http.NodeJson;
import java.net.HttpURLConnection;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer that it does not do something.
 *
 * @param path what it was asked
 * @param httpStatus 400 or more
 * @param problem the whole {@code application/problem+json}, empty if the answer had none
 */
record HttpRefusal(URI url, String path, int httpStatus, JsonValue problem) {

  /** HTTP's "misdirected request". */
  private static final int ASK_ANOTHER = 421;

  /** Whether it is who asked that the node refused. */
  boolean isOfLogin() {
    return httpStatus == HttpURLConnection.HTTP_UNAUTHORIZED
        || httpStatus == HttpURLConnection.HTTP_FORBIDDEN;
  }

  /** Whether a node that does not lead may refuse a question with this status. */
  static boolean mayBeOfFollower(int httpStatus) {
    return httpStatus == ASK_ANOTHER || httpStatus == HttpURLConnection.HTTP_UNAVAILABLE;
  }

  /** Whether the node has done nothing because it does not lead. */
  boolean isOfFollower() {
    return (httpStatus == ASK_ANOTHER && !isOfOtherCluster())
        || reason().equals("NOT_LEADING")
        || (httpStatus == HttpURLConnection.HTTP_CONFLICT && reason().isEmpty());
  }

  /** Whether the node has done nothing because the client expects another cluster (rule K23). */
  boolean isOfOtherCluster() {
    return httpStatus == ClusterIdentity.STATUS && reason().equals(ClusterIdentity.REASON);
  }

  /** The leader that the node names; null if it names none. */
  @Nullable URI leader() {
    return Survey.urlOfMember(problem.get("leaderAddress").text(), url).orElse(null);
  }

  boolean hasWords() {
    return !problem.get("detail").isNull();
  }

  /** What it says of the members has one beside its words, for programs. */
  String reason() {
    return problem.get("reason").text();
  }

  /** Whether a gateway's error has come without the words that a node always adds. */
  boolean isOfProxy() {
    return ConnectionFault.isGatewayError(httpStatus) && !hasWords();
  }

  String words() {
    return hasWords() ? NodeJson.printable(problem.get("detail")) : "HTTP " + httpStatus;
  }

  /**
   * @param access as whom the node was asked
   */
  NodeException explained(NodeAccess access) {
    return switch (httpStatus) {
      case HttpURLConnection.HTTP_UNAUTHORIZED ->
          failure(Problem.LOGIN_REFUSED, words() + access.loginAdvice(url));
      case HttpURLConnection.HTTP_FORBIDDEN -> failure(Problem.LOGIN_REFUSED, words());
      case HttpURLConnection.HTTP_NOT_FOUND ->
          failure(
              Problem.NOT_OFFERED,
              "does not offer "
                  + path
                  + (reason().equals("EMBEDDED")
                      ? ": " + words()
                      : ", it may be of an older version"));
      case HttpURLConnection.HTTP_CONFLICT -> conflict();
      case HttpURLConnection.HTTP_PRECON_FAILED ->
          failure(
              reason().equals("WOULD_LOSE_MAJORITY") ? Problem.WOULD_LOSE_MAJORITY : Problem.FAILED,
              words());
      case ASK_ANOTHER ->
          isOfOtherCluster()
              ? failure(Problem.NO_ANSWER, words())
              : failure(Problem.NOT_LEADER, notLeading());
      case HttpURLConnection.HTTP_GATEWAY_TIMEOUT ->
          failure(reason().equals("UNKNOWN") ? Problem.UNCERTAIN : Problem.FAILED, words());
      default -> failure(Problem.FAILED, words());
    };
  }

  private NodeException conflict() {
    return switch (reason()) {
      case "" -> failure(Problem.NOT_LEADER, notLeading());
      case "CHANGE_IN_PROGRESS" -> failure(Problem.CHANGE_IN_PROGRESS, words());
      default -> failure(Problem.FAILED, words());
    };
  }

  /** The same where it can be the member that is not found, and not the path. */
  NodeException explainedForMember(NodeAccess access) {
    return httpStatus == HttpURLConnection.HTTP_NOT_FOUND
        ? failure(Problem.UNKNOWN_MEMBER, words())
        : explained(access);
  }

  /** The same for an application's action. Spring Security refuses one without saying why. */
  NodeException explainedForAction(NodeAccess access) {
    if (!isOfLogin()) {
      return failure(Problem.FAILED, words());
    }
    return hasWords()
            || (httpStatus == HttpURLConnection.HTTP_UNAUTHORIZED
                && access.authorizationAt(url) == null)
        ? explained(access)
        : failure(
            Problem.LOGIN_REFUSED,
            words()
                + ": the application's security rules refuse the action; check the login and its role,"
                + " and that /election/csrf gives a CSRF token that they accept");
  }

  /** A node's own words name who leads; one that has none still says who it is. */
  private String notLeading() {
    if (hasWords()) {
      return words();
    }
    return problem.get("leaderId").scalar() instanceof Long leader
        ? "does not lead, node " + leader + " does"
        : "does not lead, and knows no leader";
  }

  private NodeException failure(Problem kind, String reason) {
    return new NodeException(url, kind, reason, this);
  }
}

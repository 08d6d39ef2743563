package io.election.client;

import io.election.api.internal.ConnectionFault;
import io.election.api.internal.OtherAddresses.NotServed;
import io.election.client.NodeException.Problem;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/** Adds to a {@link ConnectionFault} what only a client knows: its URL, patience and advice. */
final class ConnectionFailure {

  static final String NO_TLS = "no TLS connection: ";
  private static final String ELSEWHERE = "; at another of its addresses: ";

  private ConnectionFailure() {}

  /** Also tells what answered at another address of the host name, if anything did. */
  static NodeException of(Throwable failure, URI url, NodeAccess access, Duration patience) {
    if (failure instanceof NotServed && failure.getCause() instanceof NodeException refused) {
      return refused;
    }
    String reason = inWords(failure, url, access, patience);
    for (Throwable other : failure.getSuppressed()) {
      if (other instanceof NotServed && other.getCause() instanceof NodeException refused) {
        return new NodeException(
            url, Problem.NO_ANSWER, reason + ELSEWHERE + refused.reason(), refused.refusal());
      } else if (other instanceof NotServed && !ConnectionFault.of(other).isUnreachable()) {
        return new NodeException(
            url,
            ConnectionFault.of(other),
            reason + ELSEWHERE + inWords(other, url, access, patience));
      }
    }
    return new NodeException(url, ConnectionFault.of(failure), reason);
  }

  /**
   * @param url that was asked
   * @param patience how long was waited at most
   */
  static String inWords(Throwable failure, URI url, NodeAccess access, Duration patience) {
    ConnectionFault fault = ConnectionFault.of(failure);
    String cause = fault.describe(failure);
    return switch (fault) {
      case UNKNOWN_HOST, SLOW_DNS, BEHIND_PROXY, NO_ROUTE, NO_CONNECTION, REFUSED -> cause;
      case SILENCE -> silence(patience);
      case UNTRUSTED_CERTIFICATE -> access.untrusted(cause);
      case NO_TLS -> NO_TLS + cause + "; ask it at http://" + url.getRawAuthority();
      case EXPIRED_CERTIFICATE, OTHER_HOST, OWN_CERTIFICATE, OTHER_TLS -> NO_TLS + cause;
      case OTHER -> withGuess(Objects.requireNonNullElse(failure.getMessage(), cause), url);
    };
  }

  static NodeException silence(URI url, Duration patience) {
    return new NodeException(url, ConnectionFault.SILENCE, silence(patience));
  }

  private static String silence(Duration patience) {
    return ConnectionFault.SILENCE.words() + " within " + patience.toMillis() + " ms";
  }

  private static String withGuess(String message, URI url) {
    // In TLS 1.3, a server refuses a certificate when the client is already sending its request.
    if ("https".equals(url.getScheme()) && isCutOff(message)) {
      return message + ": the node has just stopped, or it refuses this client's certificate";
    }
    return "http".equals(url.getScheme()) && isNoHttp(message)
        ? "the connection ended without an answer in HTTP: the node has just stopped, or it wants https://"
            + url.getRawAuthority()
        : message;
  }

  private static boolean isCutOff(String message) {
    return message.contains("Broken pipe") || message.contains("Connection reset");
  }

  /** What the two clients of Java say of a port that wants to hear TLS. */
  private static boolean isNoHttp(String message) {
    return Stream.of(
            "Unexpected end of file",
            "Invalid Http response",
            "received no bytes",
            "Invalid status line")
        .anyMatch(message::contains);
  }
}

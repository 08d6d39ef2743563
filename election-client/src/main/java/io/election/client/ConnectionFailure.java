package io.election.client;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Says for people why a node did not answer, whichever HTTP client asked it. */
final class ConnectionFailure {

  private ConnectionFailure() {}

  /**
   * @param url that was asked
   * @param patience how long was waited at most
   */
  static String inWords(Throwable failure, URI url, NodeAccess access, Duration patience) {
    if (has(UnknownHostException.class, failure)
        || has(UnresolvedAddressException.class, failure)) {
      return "unknown host";
    }
    if (has(SocketTimeoutException.class, failure) || has(HttpTimeoutException.class, failure)) {
      return "no answer within " + patience.toMillis() + " ms";
    }
    if (has(ConnectException.class, failure)) {
      return "connection refused";
    }
    if (has(CertPathBuilderException.class, failure)) {
      return access.untrusted("its certificate is not signed by a trusted authority");
    }
    String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    if (has(SSLException.class, failure)) {
      return message.contains("unrecognized SSL message")
          ? "no TLS connection: it speaks plain HTTP there; ask it at http://"
              + url.getRawAuthority()
          : access.untrusted(message);
    }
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

  private static boolean has(Class<? extends Throwable> kind, Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
        .anyMatch(kind::isInstance);
  }
}

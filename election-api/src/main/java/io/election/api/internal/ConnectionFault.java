package io.election.api.internal;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Names the cause of a failed connection for nodes, clients and commands (rule E5). The type of an
 * exception is not enough: Netty and the JDK's HTTP client report dropped packets and a missing
 * route as a {@link ConnectException}. If several causes apply, the first constant counts.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
public enum ConnectionFault {
  UNKNOWN_HOST(
      "its host name cannot be looked up",
      "check the host name and the name servers (DNS)",
      List.of(UnknownHostException.class, UnresolvedAddressException.class)),
  /** No exception shows this one, because a look-up has no timeout. */
  SLOW_DNS(
      "the look-up of its host name is too slow",
      "check that all name servers (DNS) answer, or use IP addresses",
      List.of()),
  /** Only the status of an answer shows this one. */
  BEHIND_PROXY(
      "the node is stopping, or a proxy does not reach it",
      "check that the node runs, and the proxy's address for it",
      List.of()),
  NO_ROUTE(
      "no route to its host",
      "check the address, that its machine runs, and the firewalls on the way",
      List.of(NoRouteToHostException.class),
      "no route to host",
      "is unreachable"),
  NO_CONNECTION(
      "no connection in time",
      "check that its machine runs, and that no firewall drops the packets",
      List.of(),
      "connect timed out",
      "connection timed out",
      "operation timed out"),
  SILENCE(
      "no answer",
      "check that the node is neither frozen nor overloaded, and that no firewall drops the packets",
      List.of(SocketTimeoutException.class),
      "request timed out"),
  EXPIRED_CERTIFICATE(
      "its certificate has expired, or is not valid yet",
      "renew that certificate, or correct the clock",
      List.of(CertificateExpiredException.class, CertificateNotYetValidException.class)),
  UNTRUSTED_CERTIFICATE(
      "its certificate is not signed by a trusted authority",
      "",
      List.of(CertPathBuilderException.class),
      "trust anchors",
      "trustanchors",
      "signature check failed"),
  OTHER_HOST(
      "its certificate is for another host",
      "use a host name or an address that the certificate has",
      List.of(),
      "no subject alternative",
      "no name matching"),
  OWN_CERTIFICATE(
      "it refuses the caller's certificate, or demands one",
      "show a valid certificate of an authority that the node trusts",
      List.of(),
      "alert: certificate_",
      "alert: bad_certificate",
      "alert: unknown_ca"),
  NO_TLS(
      "it answers without TLS",
      "",
      List.of(),
      "not an ssl/tls record",
      "unrecognized record version",
      "unrecognized ssl message"),
  OTHER_TLS("", "", List.of(SSLException.class)),
  REFUSED("connection refused", "", List.of(ConnectException.class)),
  OTHER("", "", List.of(Throwable.class));

  private final String words;
  private final String advice;
  private final List<Class<? extends Throwable>> exceptions;
  private final List<String> messages;

  ConnectionFault(
      String words,
      String advice,
      List<Class<? extends Throwable>> exceptions,
      String... messages) {
    this.words = words;
    this.advice = advice;
    this.exceptions = exceptions;
    this.messages = List.of(messages);
  }

  /** Classifies an exception by all of its causes. */
  public static ConnectionFault of(Throwable failure) {
    return Stream.of(values())
        .filter(fault -> causes(failure).anyMatch(fault::isShownBy))
        .findFirst()
        .orElseThrow();
  }

  /** Whether a proxy answers with this HTTP status in place of a server that is down. */
  public static boolean isGatewayError(int httpStatus) {
    return httpStatus >= 502 && httpStatus <= 504;
  }

  /** Whether a server is there, and TLS with it fails. */
  public boolean isOfTls() {
    return List.of(
            EXPIRED_CERTIFICATE,
            UNTRUSTED_CERTIFICATE,
            OTHER_HOST,
            OWN_CERTIFICATE,
            NO_TLS,
            OTHER_TLS)
        .contains(this);
  }

  private boolean isShownBy(Throwable cause) {
    String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
    return exceptions.stream().anyMatch(type -> type.isInstance(cause))
        || messages.stream().anyMatch(message::contains);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  /** Whether no TCP connection to a known address came about. */
  public boolean isUnreachable() {
    return this == REFUSED || this == NO_ROUTE || this == NO_CONNECTION;
  }

  /** Returns the cause in a few words; empty if only the exception can tell it. */
  public String words() {
    return words;
  }

  /** Returns the remedy; empty if it depends on who asks. */
  public String advice() {
    return advice;
  }

  /** Returns one line on a failure of this kind. It stays the same while the cause lasts. */
  public String describe(Throwable failure) {
    Throwable root = causes(failure).reduce((outer, inner) -> inner).orElseThrow();
    // Some messages quote what the other side has sent.
    String message =
        Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName())
            .replaceAll("\\p{Cntrl}", " ");
    return switch (this) {
      case OTHER_TLS, OTHER -> message;
      case EXPIRED_CERTIFICATE, OTHER_HOST, OWN_CERTIFICATE -> words + " (" + message + ")";
      case UNKNOWN_HOST,
          SLOW_DNS,
          BEHIND_PROXY,
          NO_ROUTE,
          NO_CONNECTION,
          SILENCE,
          UNTRUSTED_CERTIFICATE,
          NO_TLS,
          REFUSED ->
          words;
    };
  }
}

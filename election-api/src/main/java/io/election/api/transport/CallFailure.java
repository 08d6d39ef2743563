package io.election.api.transport;

import io.election.api.internal.ConnectionFault;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * The cause of a failed call to a peer. A transport reports it with the exception that each
 * constant names, either directly or as a cause. If several apply, the first constant counts.
 */
public enum CallFailure {
  /** The request was not sent, since earlier ones failed: {@link RejectedExecutionException}. */
  NOT_SENT(RejectedExecutionException.class),
  /** No response came in time: {@link TimeoutException}. */
  TIMEOUT(TimeoutException.class),
  /** The peer's host name cannot be resolved: {@link UnknownHostException}. */
  UNKNOWN_HOST(UnknownHostException.class),
  /** Nothing listens at the peer's address: {@link ConnectException}. */
  CONNECTION_REFUSED(ConnectException.class),
  /** The TLS handshake failed, or the certificate is not the peer's: {@link SSLException}. */
  TLS(SSLException.class),
  /** The response is unreadable, or does not come from the peer: {@link ProtocolException}. */
  UNUSABLE_RESPONSE(ProtocolException.class),
  /** Any other cause, such as a connection that broke. */
  OTHER(Throwable.class);

  private final Class<? extends Throwable> exception;

  CallFailure(Class<? extends Throwable> exception) {
    this.exception = exception;
  }

  /** Classifies the exception with which a call has failed. */
  public static CallFailure of(Throwable failure) {
    for (CallFailure kind : values()) {
      if (Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
          .anyMatch(kind.exception::isInstance)) {
        return kind == CONNECTION_REFUSED ? ofConnectException(failure) : kind;
      }
    }
    return OTHER;
  }

  /** Libraries also throw it for dropped packets and for a missing route. */
  private static CallFailure ofConnectException(Throwable failure) {
    ConnectionFault fault = ConnectionFault.of(failure);
    if (fault == ConnectionFault.NO_CONNECTION) {
      return TIMEOUT;
    }
    return fault == ConnectionFault.NO_ROUTE ? OTHER : CONNECTION_REFUSED;
  }
}

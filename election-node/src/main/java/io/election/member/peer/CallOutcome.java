package io.election.member.peer;

import io.election.api.Member;
import io.election.api.internal.ConnectionFault;
import io.election.api.transport.CallFailure;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import java.net.ProtocolException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one call to a peer.
 *
 * @param trouble one line on what is wrong with the peer; null if the call shows nothing wrong
 * @param warning one line for the log if waiting does not cure the trouble (rule E2), else null
 */
public record CallOutcome(Kind kind, @Nullable String trouble, @Nullable String warning) {

  /** The values of the metric tag {@code outcome}. */
  public enum Kind {
    /** The peer answered; a vote that it did not give is an answer, too. */
    SUCCESS,
    /** The peer did not consider the message (rule T6). */
    REFUSED,
    /** No answer came in time. */
    TIMEOUT,
    /** The call was not made, since those before it had failed. */
    CIRCUIT_OPEN,
    /** Anything else: a connection refused, an answer that cannot be read. */
    ERROR
  }

  /** Describes the end of a call, which has either a response or a failure. */
  public static CallOutcome of(
      Member peer, @Nullable PeerResponse response, @Nullable Throwable failure) {
    if (failure == null) {
      return response instanceof Refusal refusal
          ? new CallOutcome(Kind.REFUSED, "it refuses this node: " + line(refusal.detail()), null)
          : new CallOutcome(Kind.SUCCESS, null, null);
    }
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    Throwable root = causes.get(causes.size() - 1);
    ConnectionFault fault = ConnectionFault.of(failure);
    String cause =
        fault.describe(failure)
            + (fault == ConnectionFault.NO_TLS ? "; all members need TLS, or none" : "");
    return switch (CallFailure.of(failure)) {
      case NOT_SENT -> new CallOutcome(Kind.CIRCUIT_OPEN, null, null);
      case TIMEOUT -> new CallOutcome(Kind.TIMEOUT, "no answer in time", null);
      case UNKNOWN_HOST, CONNECTION_REFUSED, OTHER -> new CallOutcome(Kind.ERROR, cause, null);
      case TLS ->
          new CallOutcome(
              Kind.ERROR,
              "no TLS connection: " + cause,
              // The next round replaces a connection that broke during the handshake.
              causes.stream().anyMatch(ClosedChannelException.class::isInstance)
                      || root.getMessage() == null
                  ? null
                  : "no TLS connection to node "
                      + peer.id()
                      + " at "
                      + peer.address()
                      + ": "
                      + cause);
      case UNUSABLE_RESPONSE -> {
        String reason =
            message(
                causes.stream()
                    .filter(ProtocolException.class::isInstance)
                    .findFirst()
                    .orElseThrow());
        yield new CallOutcome(Kind.ERROR, reason, reason);
      }
    };
  }

  private static String message(Throwable cause) {
    return line(Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()));
  }

  /** Some messages quote what the peer sent. */
  private static String line(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }
}

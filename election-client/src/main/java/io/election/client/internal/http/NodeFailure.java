package io.election.client.internal.http;

import io.election.api.internal.ConnectionFault;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fields of a {@code NodeException} by which our own code decides, and which are not part of
 * the stable API. It is a suppressed exception, because programs find the {@code NodeException} as
 * the root cause.
 */
public final class NodeFailure extends Exception {

  private static final long serialVersionUID = 1L;

  private final ConnectionFault fault;
  private final String code;

  private NodeFailure(ConnectionFault fault, String code) {
    super(fault.name(), null, false, false);
    this.fault = fault;
    this.code = code;
  }

  /** Adds the fields to a failure, unless both are unknown. */
  public static void attach(Exception failure, ConnectionFault fault, String code) {
    if (fault != ConnectionFault.OTHER || !code.isEmpty()) {
      failure.addSuppressed(new NodeFailure(fault, code));
    }
  }

  /** Returns why the node was not reached; {@code OTHER} if it was, or if that is not known. */
  public static ConnectionFault faultOf(Exception failure) {
    return of(failure).map(fields -> fields.fault).orElse(ConnectionFault.OTHER);
  }

  /** Returns the field {@code reason} of the node's refusal; empty if there is none. */
  public static String codeOf(Exception failure) {
    return of(failure).map(fields -> fields.code).orElse("");
  }

  private static Optional<NodeFailure> of(Exception failure) {
    return Stream.of(failure.getSuppressed())
        .filter(NodeFailure.class::isInstance)
        .map(NodeFailure.class::cast)
        .findFirst();
  }
}

package io.election.client.internal.http;

import io.election.api.internal.ConnectionFault;

/**
 * The cause of a {@code NodeException}, with the fields by which our own code decides. They are not
 * part of the stable API.
 */
public final class NodeFailure extends Exception {

  private static final long serialVersionUID = 1L;

  private final ConnectionFault fault;
  private final String code;

  public NodeFailure(String message, ConnectionFault fault, String code) {
    super(message, null, false, false);
    this.fault = fault;
    this.code = code;
  }

  /** Returns why the node was not reached; {@code OTHER} if it was, or if that is not known. */
  public static ConnectionFault faultOf(Exception failure) {
    return failure.getCause() instanceof NodeFailure cause ? cause.fault : ConnectionFault.OTHER;
  }

  /** Returns the field {@code reason} of the node's refusal; empty if there is none. */
  public static String codeOf(Exception failure) {
    return failure.getCause() instanceof NodeFailure cause ? cause.code : "";
  }
}

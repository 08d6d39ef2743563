package io.election.transport.stream;

import java.net.ProtocolException;

/**
 * An HTTP server that does not know this transport answers at the peer's address: an older node, or
 * a proxy. The request was not delivered, so it may be sent by another transport.
 */
public final class UpgradeDeclinedException extends ProtocolException {

  private static final long serialVersionUID = 1L;

  UpgradeDeclinedException(String message) {
    super(message);
  }
}

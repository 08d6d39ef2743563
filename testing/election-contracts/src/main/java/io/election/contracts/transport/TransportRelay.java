package io.election.contracts.transport;

import java.io.Closeable;
import java.time.Duration;

/**
 * Forwards the traffic of a transport between two loopback ports, and injects the faults of {@link
 * TransportContract}. The thread of the test calls its methods.
 *
 * @since 0.8.0
 */
public interface TransportRelay extends Closeable {

  /** Returns the port on which it listens. */
  int port();

  /**
   * Drops all traffic of the open connections without closing them; new ones work. A relay without
   * connections drops the next message.
   */
  void silenceOpenConnections();

  /**
   * Stops reading a connection that has carried more than this many bytes in one direction. A relay
   * without connections drops each longer message.
   */
  void stallAfter(long bytes);

  /** Waits until {@link #stallAfter} has stopped any traffic, and returns whether it has. */
  boolean awaitStall(Duration patience) throws InterruptedException;
}

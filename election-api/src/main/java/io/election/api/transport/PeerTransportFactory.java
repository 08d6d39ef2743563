package io.election.api.transport;

import java.util.Map;

/**
 * Opens transports of one kind. An implementation is found by {@link java.util.ServiceLoader}, and
 * in Quarkus also as a CDI bean.
 */
public interface PeerTransportFactory {

  /** The name of this kind of transport, lower case, such as {@code rest}. */
  String name();

  /**
   * Takes the keys {@code election.transport.NAME.*}, where NAME is {@link #name()}. A node calls
   * this before it opens the transport. By default the keys are ignored.
   *
   * @param settings the keys without that prefix; empty if none is set. An underscore in the name
   *     of an environment variable stands for a dash
   * @throws IllegalArgumentException if a key is missing, unknown or unusable. The message is one
   *     line for the operator, and must show no secret
   */
  default void configure(Map<String, String> settings) {}

  /**
   * Makes a transport ready to send; connects to nobody yet.
   *
   * @throws IllegalArgumentException if it cannot do what the settings ask for; the message is one
   *     line for the operator
   */
  PeerTransport open(TransportSettings settings);

  /**
   * Makes a transport ready to send and to receive. A transport that listens itself binds its port
   * here, and accepts connections from {@link PeerTransport#prepare} on. A node calls this method.
   *
   * @throws IllegalArgumentException as {@link #open(TransportSettings)} does, and if the port
   *     cannot be bound
   */
  default PeerTransport open(TransportSettings settings, LocalNode node) {
    return open(settings);
  }
}

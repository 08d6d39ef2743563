/**
 * The transport {@code stream}: binary frames on lasting connections, with the JDK alone.
 *
 * <p>{@code PeerLink} keeps an {@code OutboundConnection} to a peer and makes calls on it. The peer
 * answers them in an {@code InboundConnection}. Both ends speak through a {@link
 * io.election.transport.stream.Wire}, which is a socket of the {@code Reactor} or a connection that
 * an HTTP server has handed over. {@code docs/internals/stream-transport.md} has the wire format.
 */
@NullMarked
package io.election.transport.stream;

import org.jspecify.annotations.NullMarked;

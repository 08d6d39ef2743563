/**
 * Bounds on the connections that others open to a node: how many there are, and how long each may
 * take to say something. It is for a node of its own; a process that embeds one bounds its HTTP
 * server as it likes.
 *
 * <p>HTTP servers bound what is read; this bounds how slowly. A connection has a {@link
 * io.election.http.connections.RequestDeadline} from the moment it is accepted, before any TLS, and
 * {@link io.election.http.connections.OpenConnections} knows all of them. With TLS, it then waits
 * in the {@link io.election.http.connections.HandshakeQueue}.
 */
@NullMarked
package io.election.http.connections;

import org.jspecify.annotations.NullMarked;

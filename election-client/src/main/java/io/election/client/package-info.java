/**
 * Asks the nodes of a cluster from outside, over HTTP, in plain Java: who leads, what happens, when
 * work may start beside a node; and has a leader hand over. {@link io.election.client.NodeClient}
 * asks one node, {@link io.election.client.Survey} several at once.
 *
 * <pre>{@code
 * NodeClient node = NodeClient.of(URI.create("http://127.0.0.1:7101"));
 * NodeStatus status = node.status();
 * if (status.isLeader()) {
 *   NewLeader next = node.transfer(3);
 * }
 * }</pre>
 *
 * <p>{@link io.election.client.ElectionClient} takes part in named elections, from any process.
 *
 * <p>What a node does not do is a {@link io.election.client.NodeException}, whose message is one
 * line for people.
 *
 * <p>For applications: {@link ElectionClient}, {@link LeasedElections}, {@link NodeAccess}.
 */
@NullMarked
package io.election.client;

import org.jspecify.annotations.NullMarked;

/**
 * Chooses the nodes that a request for the cluster's leader is sent to, without thread, clock or
 * socket: {@link io.election.client.finder.LeaderFinder}. Not for applications.
 */
@NullMarked
package io.election.client.finder;

import org.jspecify.annotations.NullMarked;

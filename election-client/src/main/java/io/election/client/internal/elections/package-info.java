/**
 * Runs a client's elections and partitions, on a session with a cluster or on a backend. It is not
 * for applications.
 */
@NullMarked
package io.election.client.internal.elections;

import org.jspecify.annotations.NullMarked;

/**
 * The states of a client's elections on every engine, without thread, clock or socket: {@link
 * io.election.client.participation.ClientStates}. Applications do not use this package.
 */
@NullMarked
package io.election.client.participation;

import org.jspecify.annotations.NullMarked;

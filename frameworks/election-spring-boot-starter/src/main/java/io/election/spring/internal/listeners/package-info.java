/** Runs the containers of guarded message listeners only on the leader. */
@NullMarked
package io.election.spring.internal.listeners;

import org.jspecify.annotations.NullMarked;

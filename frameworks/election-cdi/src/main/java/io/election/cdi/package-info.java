/** The layer for Jakarta EE. The container loads it; applications use {@code io.election.api}. */
@NullMarked
package io.election.cdi;

import org.jspecify.annotations.NullMarked;

/** The tests that every transport between nodes passes. */
@NullMarked
package io.election.contracts.transport;

import org.jspecify.annotations.NullMarked;

/** Every state of a cluster whose members change, by the rules alone. */
@NullMarked
package io.election.simulator.search.members;

import org.jspecify.annotations.NullMarked;

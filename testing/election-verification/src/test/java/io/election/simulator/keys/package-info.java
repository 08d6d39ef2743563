/** Simulates locks for keys with the product's own grants, holds, fences and sweep. */
@NullMarked
package io.election.simulator.keys;

import org.jspecify.annotations.NullMarked;

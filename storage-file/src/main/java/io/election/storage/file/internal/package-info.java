/** Shared with the H2 store, the simulator and the node that switches stores. Not an API. */
@NullMarked
package io.election.storage.file.internal;

import org.jspecify.annotations.NullMarked;

/** Opens the node or the client, and the job store, that the keys of an application choose. */
@NullMarked
package io.election.framework.internal.modes;

import org.jspecify.annotations.NullMarked;

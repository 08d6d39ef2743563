/** Shared by the two built-in stores and the node that switches between them. Not an API. */
@NullMarked
package io.election.api.store.internal;

import org.jspecify.annotations.NullMarked;

/** Classes that are public only because H2 creates them. */
@NullMarked
package io.election.storage.h2.internal;

import org.jspecify.annotations.NullMarked;

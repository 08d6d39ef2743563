/** Finds the guarded methods of beans, and puts the advice around their calls. */
@NullMarked
package io.election.spring.internal.guard;

import org.jspecify.annotations.NullMarked;

/** Helpers that all packages of the starter share. */
@NullMarked
package io.election.spring.internal;

import org.jspecify.annotations.NullMarked;

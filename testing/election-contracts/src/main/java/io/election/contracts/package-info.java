/**
 * Tests that an implementation of the API must pass, and a proxy that makes its connections fail.
 */
@NullMarked
package io.election.contracts;

import org.jspecify.annotations.NullMarked;

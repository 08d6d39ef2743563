/** Tests of {@code election elections}. */
@NullMarked
package io.election.cli.elections;

import org.jspecify.annotations.NullMarked;

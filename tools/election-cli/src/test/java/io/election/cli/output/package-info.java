/** Tests of what commands print. */
@NullMarked
package io.election.cli.output;

import org.jspecify.annotations.NullMarked;

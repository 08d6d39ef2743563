/** What {@code election completion} gives a shell. */
@NullMarked
package io.election.cli.completion;

import org.jspecify.annotations.NullMarked;

/** {@code election completion}: what a shell needs to complete commands and options. */
@NullMarked
package io.election.cli.completion;

import org.jspecify.annotations.NullMarked;

/** The options that several commands have. */
@NullMarked
package io.election.cli.option;

import org.jspecify.annotations.NullMarked;

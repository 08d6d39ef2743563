/** What commands print, and how they end. */
@NullMarked
package io.election.cli.output;

import org.jspecify.annotations.NullMarked;

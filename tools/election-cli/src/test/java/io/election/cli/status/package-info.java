/** What {@code election status} shows. */
@NullMarked
package io.election.cli.status;

import org.jspecify.annotations.NullMarked;

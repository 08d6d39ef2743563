/** {@code election status}: who leads, and what each node knows. */
@NullMarked
package io.election.cli.status;

import org.jspecify.annotations.NullMarked;

/**
 * {@code election elections}: who leads what, of all the elections of a cluster that have a name.
 */
@NullMarked
package io.election.cli.elections;

import org.jspecify.annotations.NullMarked;

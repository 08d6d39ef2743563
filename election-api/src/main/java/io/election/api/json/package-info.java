/**
 * Reads and writes JSON for the modules that must not bring a library. {@code NodeClient} takes and
 * returns these values.
 */
@NullMarked
package io.election.api.json;

import org.jspecify.annotations.NullMarked;

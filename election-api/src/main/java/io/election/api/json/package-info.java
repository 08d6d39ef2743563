/**
 * Reads and writes JSON for the modules that must not bring a library. Applications do not need
 * this package.
 */
@NullMarked
package io.election.api.json;

import org.jspecify.annotations.NullMarked;

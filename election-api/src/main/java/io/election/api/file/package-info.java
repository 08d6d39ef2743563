/**
 * Reads the files that people write, and reads credentials again when they change. Applications do
 * not need this package.
 */
@NullMarked
package io.election.api.file;

import org.jspecify.annotations.NullMarked;

/**
 * For authors of transports: when the work of a leader that runs in another process has stopped
 * (rule R1). Applications do not need this package.
 */
@NullMarked
package io.election.api.work;

import org.jspecify.annotations.NullMarked;

/** Connects the rules for jobs to a store, a clock and threads. It is no API. */
@NullMarked
package io.election.tasks.internal;

import org.jspecify.annotations.NullMarked;

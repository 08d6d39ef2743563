/**
 * Real servers of each engine, and processes that want to lead on them: for tests and benchmarks.
 */
@NullMarked
package io.election.engines;

import org.jspecify.annotations.NullMarked;

/** Measurements on real processes. {@link io.election.benchmarks.Benchmarks} lists them. */
@NullMarked
package io.election.benchmarks;

import org.jspecify.annotations.NullMarked;

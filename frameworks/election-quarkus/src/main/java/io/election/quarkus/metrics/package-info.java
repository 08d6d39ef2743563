/**
 * Measures a node with Micrometer. The application chooses which registry takes the measurements,
 * and whether any does.
 */
@NullMarked
package io.election.quarkus.metrics;

import org.jspecify.annotations.NullMarked;

/**
 * Defines what {@code @LeaderOnly} means and which uses are refused. It serves the framework layers
 * and is no API for applications.
 */
@NullMarked
package io.election.framework.calls;

import org.jspecify.annotations.NullMarked;

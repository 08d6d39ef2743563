/**
 * Decides which firings of a scheduled job run (rules J1 to J3). It serves the framework layers and
 * is no API for applications.
 */
@NullMarked
package io.election.framework.jobs;

import org.jspecify.annotations.NullMarked;

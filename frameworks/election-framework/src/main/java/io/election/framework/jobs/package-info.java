/**
 * Reads the options and keys of scheduled jobs, counts their events, and schedules jobs in code. It
 * serves the framework layers and is no API for applications.
 */
@NullMarked
package io.election.framework.jobs;

import org.jspecify.annotations.NullMarked;

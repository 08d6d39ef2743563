/**
 * Reads the options and keys of scheduled jobs, and counts their events. It serves the framework
 * layers and is no API for applications.
 */
@NullMarked
package io.election.framework.jobs;

import org.jspecify.annotations.NullMarked;

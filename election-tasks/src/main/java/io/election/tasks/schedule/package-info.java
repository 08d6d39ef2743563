/**
 * Decides when a replica runs a scheduled job that only the leader may run (rules J1 to J3). These
 * classes know no framework, read no clock and start no thread. Each is safe for use by any thread.
 * They serve the framework integrations and are no public API.
 */
@NullMarked
package io.election.tasks.schedule;

import org.jspecify.annotations.NullMarked;

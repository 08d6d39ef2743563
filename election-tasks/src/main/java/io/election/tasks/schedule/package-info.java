/**
 * Decides when a replica runs a scheduled job (rules J1 to J19), and when the job needs a name that
 * is held on demand (rules O2, O3); {@link io.election.tasks.schedule.JobMachine} is the entry.
 * These classes know no framework, read no clock and start no thread. They are no API.
 */
@NullMarked
package io.election.tasks.schedule;

import org.jspecify.annotations.NullMarked;

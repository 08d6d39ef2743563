package io.election.api;

import java.time.Instant;

/**
 * A run may have done only a part of its work, because it lost its lease or was told to stop. Its
 * code may still run, on this replica or on another.
 *
 * @param job the id of the job
 * @param due the due time of the firing
 * @param attempt 1 for the first run of the firing, and one more for each retry
 * @param replica the name of the replica that began the run
 * @param cause a text for people, which may change in any version
 * @param at when this replica learned of it, by its wall clock
 * @since 3.0
 */
public record JobAbandoned(
    String job, Instant due, int attempt, String replica, String cause, Instant at)
    implements JobRunEvent {}

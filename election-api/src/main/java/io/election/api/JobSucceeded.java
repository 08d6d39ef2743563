package io.election.api;

import java.time.Duration;
import java.time.Instant;

/**
 * A run on this replica has returned.
 *
 * @param job the id of the job
 * @param due the due time of the firing
 * @param attempt 1 for the first run of the firing, and one more for each retry
 * @param duration how long the run lasted
 * @param at when this replica learned of it, by its wall clock
 * @since 3.0
 */
public record JobSucceeded(String job, Instant due, int attempt, Duration duration, Instant at)
    implements JobRunEvent {}

package io.election.api;

import java.time.Instant;

/**
 * Firings of a cron job do not run, because they fell due during an earlier run.
 *
 * @param job the id of the job
 * @param firstDue the due time of the first such firing
 * @param due the due time of the last one
 * @param count their number, or 1,000 if there are more
 * @param at when this replica learned of it, by its wall clock
 * @since 3.0
 */
public record JobSkipped(String job, Instant firstDue, Instant due, int count, Instant at)
    implements JobRunEvent {}

package io.election.api;

import java.time.Instant;

/**
 * Firings will never run, for example because they are older than {@link JobOptions#catchUp}.
 *
 * @param job the id of the job
 * @param firstDue the due time of the first such firing
 * @param due the due time of the last one
 * @param count their number, or 1,000 if there are more
 * @param cause a text for people, which may change in any version
 * @param at when this replica learned of it, by its wall clock
 * @since 3.0
 */
public record JobMissed(
    String job, Instant firstDue, Instant due, int count, String cause, Instant at)
    implements JobRunEvent {}

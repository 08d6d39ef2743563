package io.election.api;

import java.time.Duration;
import java.time.Instant;

/**
 * A run on this replica has thrown. Each failed attempt has its own event.
 *
 * @param job the id of the job
 * @param due the due time of the firing
 * @param attempt 1 for the first run of the firing, and one more for each retry
 * @param duration how long the run lasted
 * @param failure what the job threw, or what its future or publisher ended with
 * @param willRetry whether {@link JobOptions#retryDelay} plans another attempt. It is false if the
 *     job's next firing is due first, because that firing replaces the attempt
 * @param at when this replica learned of it, by its wall clock
 * @since 3.0
 */
public record JobFailed(
    String job,
    Instant due,
    int attempt,
    Duration duration,
    Throwable failure,
    boolean willRetry,
    Instant at)
    implements JobRunEvent {}

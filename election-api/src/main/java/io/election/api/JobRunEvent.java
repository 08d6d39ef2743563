package io.election.api;

import java.time.Instant;

/**
 * A run of a job has ended, or firings will not run. The replica that learns of it tells the
 * listeners of {@link Elections#subscribeToJobs}. In a framework, it also publishes a Spring or CDI
 * event of the same type. Other replicas hear nothing.
 *
 * <p>The replica of a run reports its end, once for each attempt, and at that time also the firings
 * that the run has skipped. The leader reports missed firings, and the abandoned run of a replica
 * that has crashed.
 *
 * <p>The events of a replica come in order, on one thread that runs no job. A listener that blocks
 * delays later events, and one that throws is logged. Neither affects a job. A stopping replica
 * waits for its listeners until {@code election.drain-timeout} has passed, and for at least a
 * second. Events are not stored, so a crash loses those that a listener has not handled yet. Two
 * replicas can report the same miss or abandoned run. Later versions add no kind of event.
 *
 * <p>CDI observers with {@code @ObservesAsync} run on that same thread, so a slow one delays later
 * events too.
 *
 * @since 3.0
 */
public sealed interface JobRunEvent
    permits JobSucceeded, JobFailed, JobAbandoned, JobMissed, JobSkipped {

  /** Returns the id of the job, as the log and the job's history show it. */
  String job();

  /** Returns the due time of the run, or of the last firing that does not run. */
  Instant due();

  /** Returns when this replica learned of it, by its wall clock. */
  Instant at();
}

package io.election.quarkus.runtime;

import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Trigger;
import java.time.Instant;

/** An execution whose scheduled time comes from the job's record. */
record DueExecution(Trigger getTrigger, Instant getFireTime, Instant getScheduledFireTime)
    implements ScheduledExecution {}

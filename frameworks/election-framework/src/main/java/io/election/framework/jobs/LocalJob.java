package io.election.framework.jobs;

import io.election.tasks.internal.DrivenJob;
import io.election.tasks.schedule.JobSpec;
import java.util.Optional;

/**
 * A job that this replica has.
 *
 * @param driven is empty if the job runs without a record
 */
public record LocalJob(
    String election, JobSpec spec, Optional<DrivenJob> driven, boolean isOverdue) {}

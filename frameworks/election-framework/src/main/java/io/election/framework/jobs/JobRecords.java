package io.election.framework.jobs;

import io.election.tasks.internal.JobDriver;
import java.util.Optional;

/**
 * The place where one start of a runtime keeps the records of jobs.
 *
 * @param defaultElection the name that stands for the default election in the id of a job
 * @param driver is empty if the engine has no job store
 */
public record JobRecords(String defaultElection, Optional<JobDriver> driver) {}

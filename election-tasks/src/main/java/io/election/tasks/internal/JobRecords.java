package io.election.tasks.internal;

import java.util.Optional;

/**
 * The place where one start of a runtime keeps the records of jobs.
 *
 * @param defaultElection the name that stands for the default election in the id of a job
 * @param driver is empty if the engine has no job store
 * @param isUnwanted whether the application wants none, so that the log need not mention it
 */
public record JobRecords(String defaultElection, Optional<JobDriver> driver, boolean isUnwanted) {}

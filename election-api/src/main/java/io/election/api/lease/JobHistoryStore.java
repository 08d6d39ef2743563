package io.election.api.lease;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Stores a bounded history for each job of a {@link JobStore}. No rule depends on it, and no run
 * waits for it. Its calls block and fail like those of that store. Safe for use by several threads.
 */
public interface JobHistoryStore {

  /** The events that a replica has not stored yet. No method blocks. */
  interface Backlog {

    /** Returns those of one job, the oldest first. */
    List<JobHistoryEvent> unstored(String id);

    /** Takes these events off the backlog. */
    void stored(String id, List<JobHistoryEvent> events);
  }

  /**
   * Reads histories. It leaves damaged events out, and says so in the history's note.
   *
   * @return by id; a job without events may be missing
   */
  Map<String, JobHistory> read(Collection<String> ids) throws LeaseException;

  /**
   * Adds events as {@link JobHistory#plus} does, and loses none that another replica adds
   * meanwhile. It may drop those of a job without a record. A replica makes one such call at a
   * time.
   */
  void append(String id, List<JobHistoryEvent> events) throws LeaseException;

  /**
   * Adds the events of up to 100 jobs with few requests, as {@link #append} does. The replica gives
   * each job that is left out to that method, and all of them after an exception. So one job's
   * failure costs no other its events, and a store need not implement this.
   *
   * @param events by id
   * @return the ids whose events are all stored
   */
  default Set<String> appendAll(Map<String, List<JobHistoryEvent>> events) throws LeaseException {
    return Set.of();
  }

  /**
   * Offers the backlog to a store in which {@link #append} changes the version of the job's record,
   * and so would make the next claim fail.
   *
   * @return whether the store adds the backlog to its writes of records from now on
   */
  default boolean writeWithRecords(Backlog backlog) {
    return false;
  }
}

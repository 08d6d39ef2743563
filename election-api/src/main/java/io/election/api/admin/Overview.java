package io.election.api.admin;

import io.election.api.Engine;
import io.election.api.Leader;
import io.election.api.PartitionStatus;
import io.election.api.lease.JobRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The elections, partitions and jobs of an application, as one replica sees them.
 *
 * @param application the name of the default election
 * @param replica the name of the replica that answers
 * @param elections the default election, and then the names that this replica has entered, and the
 *     locks whose keys it has taken or has found held
 * @param partitions the groups that this replica has joined
 * @param jobs this replica's jobs, and the other recorded jobs of those elections, by id. The
 *     {@linkplain ElectionAdmin#retiredJobs retired} ones are left out
 * @param problems one line for each reason why something could not be read
 */
public record Overview(
    String application,
    String replica,
    Engine engine,
    List<Name> elections,
    List<Group> partitions,
    List<Job> jobs,
    List<String> problems) {

  /**
   * One election.
   *
   * @param holder null if there is none, or if this replica has seen no renewal for a ttl
   * @param isKnown false if the holder could not be read, or if each {@linkplain
   *     ElectionAdmin#hasKeys key} has its own
   * @param mayTransfer whether this replica can transfer the name now; never for a lock
   * @param mayRelease whether this replica can release the name now
   */
  public record Name(
      String name,
      @Nullable Leader holder,
      boolean isKnown,
      boolean mayTransfer,
      boolean mayRelease) {}

  /**
   * The direct calls of one lock on one replica since its start, without inner calls.
   *
   * @param count those that have been granted or refused
   * @param busy those that were refused because other work held the lock
   * @param longestWait from a call to its decision
   * @since 1.1.0
   */
  public record LockCalls(long count, long busy, Duration longestWait) {}

  /**
   * The held keys of one lock, on all replicas. At most 1,000 are read from the engine.
   *
   * @param count how many were found
   * @param oldest at most 50 of them, the oldest first if all ages are exact. Otherwise the holders
   *     take turns, each with the key that has been seen for the longest time
   * @param gap why more may be held than were found; null if the count is complete
   * @since 2.0.0
   */
  public record HeldKeys(int count, List<HeldKey> oldest, @Nullable String gap) {}

  /**
   * One held key.
   *
   * @param name the stored name, which {@link ElectionAdmin#release(String, long)} takes
   * @param key as the application wrote it. Only the holder knows a part that is stored as a digest
   * @param holder its term is the token of the hold
   * @param age how long it has been held
   * @param isAgeExact false if the age counts from when this replica first saw the hold. Except on
   *     Raft, that is so for the keys of other replicas
   * @param call the method that holds it; null on any other replica than the holder
   * @param mayRelease whether this replica can release it
   * @since 2.0.0
   */
  public record HeldKey(
      String name,
      String key,
      Leader holder,
      Duration age,
      boolean isAgeExact,
      @Nullable String call,
      boolean mayRelease) {}

  /**
   * One group of partitions.
   *
   * @param owners by the number of the partition
   */
  public record Group(String name, PartitionStatus status, List<Optional<Leader>> owners) {}

  /**
   * One scheduled job.
   *
   * @param id the election, a slash, and the job's id within it
   * @param record has the latest run, its outcome and the next due time; null if it is missing or
   *     unreadable
   * @param isRunAlive whether the present run is still renewed; null without a run, or if this
   *     replica lacks the job
   * @param isOverdue whether the job is late or cannot run
   * @param mayRun whether {@link ElectionAdmin#runNow} would be accepted
   * @param problem the end of a sentence about the job; null if it has a record and is on schedule
   */
  public record Job(
      String id,
      String election,
      String schedule,
      @Nullable JobRecord record,
      @Nullable Boolean isRunAlive,
      boolean isOverdue,
      boolean mayRun,
      @Nullable String problem) {}
}

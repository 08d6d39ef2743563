package io.election.api.admin;

import io.election.api.ElectionStatus;
import io.election.api.lease.JobHistory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Shows and controls an application's jobs and elections from one of its replicas. It is a bean in
 * each framework, and using it enters no election. It checks no permission.
 *
 * <p>Each method may block, and fails with an {@link AdminException}. Each change is logged. Safe
 * for use by any thread.
 */
public interface ElectionAdmin {

  /** Reads the present state. A server that fails is listed in {@link Overview#problems}. */
  Overview overview();

  /**
   * Returns how many jobs the latest overview has left out, because they were cancelled, forgotten
   * or replaced in a deployment.
   */
  default int retiredJobs() {
    return 0;
  }

  /** Reads one job by its id, also a retired one. It is empty if this replica knows no such job. */
  default Optional<Overview.Job> job(String id) {
    return overview().jobs().stream().filter(job -> job.id().equals(id)).findFirst();
  }

  /** Returns the members as this replica sees them. The list is empty unless it is one of them. */
  default List<ElectionStatus.MemberStatus> members() {
    return List.of();
  }

  /** See {@link io.election.api.ElectionMonitor#isInUse}. */
  default boolean usesDefaultElection() {
    return true;
  }

  /** Returns whether this replica holds a name only while it has work, so that it may be free. */
  default boolean isOnDemand(String election) {
    return false;
  }

  /**
   * Returns whether a name stands for one lock for each key. The overview shows no key.
   *
   * @since 1.1.0
   */
  default boolean hasKeys(String lock) {
    return false;
  }

  /**
   * Returns this replica's calls of a lock, with those of all its keys. It is empty if they are not
   * counted under that name.
   *
   * @since 1.1.0
   */
  default Optional<Overview.LockCalls> callsOf(String lock) {
    return Optional.empty();
  }

  /**
   * Begins no further run of a job. A present run goes on, and the firings during the pause are not
   * caught up.
   *
   * @param job its {@linkplain Overview.Job#id id}
   */
  void pause(String job);

  /** Ends the pause of a job. */
  void resume(String job);

  /**
   * Asks the leader for one more run of a job that is not paused. It begins within a few seconds,
   * or after the present run. All requests until then, and a firing that is due then, share that
   * run.
   */
  void runNow(String job);

  /**
   * Frees a job from a run that hangs. The run is interrupted, or its future or publisher is
   * cancelled, by its next renewal, but the job does not wait for that, so <b>the next run can
   * overlap it</b>. A job with retries repeats the firing.
   *
   * @param run the id of the run in the job's record, so that no later run is abandoned in its
   *     place
   */
  void abandon(String job, String run);

  /**
   * Retires a job that was removed, so that the overview only counts it. Its history, its last
   * claim and its pause stay. It is refused during a run, and if this replica declares the job. A
   * leader that still has the job plans it anew, and may drop a firing that is due by then.
   */
  default void forget(String job) {
    throw new AdminException(AdminException.Kind.REFUSED, "this ElectionAdmin cannot forget jobs");
  }

  /** Reads the latest runs, misses and actions of a job, in the order of their times. */
  default JobHistory history(String job) {
    return new JobHistory(List.of(), false, "this ElectionAdmin keeps no history");
  }

  /** Reads the histories of several jobs of the overview at once, by id. */
  default Map<String, JobHistory> histories(Set<String> jobs) {
    return jobs.stream().collect(Collectors.toMap(job -> job, this::history));
  }

  /** Returns the ids of the jobs that this replica schedules. */
  default Set<String> declaredJobs() {
    return overview().jobs().stream().map(Overview.Job::id).collect(Collectors.toSet());
  }

  /** Returns when those of this replica's jobs that await a retry are to run again, by id. */
  default Map<String, Instant> nextRetries() {
    return Map.of();
  }

  /** Names the row, key or Lease of a job's record, if its store tells it. */
  default Optional<String> location(String job) {
    return Optional.empty();
  }

  /** Returns a view whose changes name this operator in the history and the log. */
  default ElectionAdmin withLogin(String login) {
    return this;
  }

  /**
   * Asks the leader to drain and hand over to a replica. If a backend has no such replica, nobody
   * leads for about a ttl. On the engine {@code raft}, only the leading member can do this, for the
   * default election.
   *
   * @param replica the id of a member, or the {@code election.client.name} of a replica
   */
  void transfer(String election, String replica);

  /**
   * Asks the leader to drain and give the name up. It campaigns again, and may win. If another
   * replica holds the name, nobody leads for about a ttl; the engine {@code raft} refuses that
   * case. On demand, a direct call that outlasts the drain is interrupted or cancelled.
   */
  void release(String election);
}

package io.election.api.admin;

import io.election.api.ElectionStatus;
import io.election.api.lease.JobHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Shows and controls an application's jobs and elections from one of its replicas. It is a bean in
 * each framework, and using it enters no election. It checks no permission.
 *
 * <p>Each method may block, and fails with an {@link AdminException}. Each change is logged. Safe
 * for use by any thread.
 */
public interface ElectionAdmin {

  /**
   * Reads the present state. A server that fails, or is silent for 2.5 s, is listed in {@link
   * Overview#problems}.
   *
   * <p>The overview includes jobs that only other replicas have; on Kubernetes, that needs the verb
   * {@code list}. Such a job shows as overdue only after 11 minutes. At most 1,000 such jobs that
   * are healthy and have no next run are listed, and the rest is reported as a problem. A job of
   * {@code runOnce} appears if its id begins with the name of a listed election and a slash.
   *
   * <p>With 1,000 or more retired jobs, their count and the new jobs of other replicas may appear
   * 30 s late. The numbers of held keys are read every 3 s.
   */
  Overview overview();

  /**
   * Returns how many jobs the latest overview has left out, because they were cancelled, forgotten
   * or replaced in a deployment.
   */
  int retiredJobs();

  /** Reads one job by its id, also a retired one. It is empty if this replica knows no such job. */
  Optional<Overview.Job> job(String id);

  /** Returns the members as this replica sees them. The list is empty unless it is one of them. */
  List<ElectionStatus.MemberStatus> members();

  /** See {@link io.election.api.ElectionMonitor#isInUse}. */
  boolean usesDefaultElection();

  /** Returns whether a name is a lock on this replica, so that it may be free. */
  boolean isOnDemand(String election);

  /**
   * Returns whether a name stands for one lock for each key. The overview shows no key.
   *
   * @since 1.1.0
   */
  boolean hasKeys(String lock);

  /**
   * Returns this replica's calls of a lock, with those of all its keys. It is empty if they are not
   * counted under that name.
   *
   * @since 1.1.0
   */
  Optional<Overview.LockCalls> callsOf(String lock);

  /**
   * Returns to whom the leader of an election hands over once its work has ended, as far as the
   * latest overview has seen it. The text is empty if no successor is named, and there is none
   * unless the leader drains. A replica knows of its own drain, and of a transfer that a backend
   * has stored. The same holds for a lock, and for a key that {@link #heldKeys} has listed. On
   * etcd, only the holder and the replica that took the request know that a key is being released.
   *
   * @since 2.0.0
   */
  Optional<String> handOverOf(String election);

  /**
   * Returns this replica's {@code election.drain-timeout}.
   *
   * @since 2.0.0
   */
  Duration drainTimeout();

  /**
   * Reads the held keys of a lock. They may be personal data. They include the keys that {@code
   * runExclusively} holds on other replicas, even in other applications with the same table, etcd,
   * namespace or cluster.
   *
   * @since 2.0.0
   */
  default Overview.HeldKeys heldKeys(String lock) {
    return new Overview.HeldKeys(0, List.of(), "this implementation lists no keys");
  }

  /**
   * Returns the names without a key that this replica's {@code runExclusively} holds, unless the
   * overview lists them. Only their holder knows them, and they may be personal data too.
   *
   * @since 2.0.0
   */
  default Overview.HeldKeys heldTasks() {
    return new Overview.HeldKeys(0, List.of(), null);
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
   *
   * <p>If no replica has the job, the request waits. A replica that lacks the job accepts the
   * request even if the job's timer cannot run on request, and the request then waits for the next
   * firing.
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
  void forget(String job);

  /** Reads the latest runs, misses and actions of a job, in the order of their times. */
  JobHistory history(String job);

  /** Reads the histories of several jobs of the overview at once, by id. */
  Map<String, JobHistory> histories(Set<String> jobs);

  /** Returns the ids of the jobs that this replica schedules. */
  Set<String> declaredJobs();

  /** Returns when those of this replica's jobs that await a retry are to run again, by id. */
  Map<String, Instant> nextRetries();

  /**
   * Returns how long other replicas have not renewed their runs of this replica's jobs, by id. It
   * has only the runs for which that is {@code election.client.ttl} or more.
   *
   * @since 3.0
   */
  default Map<String, Duration> silentRuns() {
    return Map.of();
  }

  /** Names the row, key or Lease of a job's record, if its store tells it. */
  Optional<String> location(String job);

  /** Returns a view whose changes name this operator in the history and the log. */
  ElectionAdmin withLogin(String login);

  /**
   * Asks the leader to drain and hand over to a replica. If a backend has no such replica, nobody
   * leads for about a ttl. On the engine {@code raft}, only the leading member can do this, for the
   * default election.
   *
   * @param replica the id of a member, or the {@code election.client.name} of a replica
   */
  void transfer(String election, String replica);

  /**
   * The same, but it is refused if the hold with this token has ended.
   *
   * @since 2.0.0
   */
  default void transfer(String election, String replica, long token) {
    throw new AdminException(AdminException.Kind.REFUSED, "this implementation checks no token");
  }

  /**
   * Asks the leader to drain and give the name up. It campaigns again, and may win. If another
   * replica holds the name, nobody leads for about a ttl; the engine {@code raft} refuses that
   * case. Under a lock, a direct call that outlasts the drain is interrupted or cancelled.
   */
  void release(String election);

  /**
   * The same, but it is refused if the hold with this token has ended. So it never stops the
   * successor of the holder that an operator has seen.
   *
   * @since 2.0.0
   */
  default void release(String election, long token) {
    throw new AdminException(AdminException.Kind.REFUSED, "this implementation checks no token");
  }
}

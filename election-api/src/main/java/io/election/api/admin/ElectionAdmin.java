package io.election.api.admin;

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

  /** See {@link io.election.api.ElectionMonitor#isInUse}. */
  default boolean usesDefaultElection() {
    return true;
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
   * Frees a job from a run that hangs. The run is interrupted at its next renewal, but the job does
   * not wait for that, so <b>the next run can overlap it</b>. A job with retries repeats the
   * firing.
   *
   * @param run the id of the run in the job's record, so that no later run is abandoned in its
   *     place
   */
  void abandon(String job, String run);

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
   * case.
   */
  void release(String election);
}
